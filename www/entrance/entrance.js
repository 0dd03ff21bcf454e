// Serves the addresses that open the playground, a lesson, a script, or a link to a run. It requests at once all that the
// entrance needs, and shows the entrance's own text until the engine replaces it. The door has an animation instead:
// www/opening.
//
// The build joins this file and its imports into one classic script: see xtask/src/page/assets.rs.

import { explainTerms } from "../terms/meaning.js";
import { commandList, commandsOfScript } from "./commands.js";
import { element, translate } from "./elements.js";
import { showFrame } from "./frame.js";
import { lessonStart } from "./lesson.js";
import { beginVisit, isAtDoor } from "./visit.js";

/**
 * @typedef {object} Build
 * @property {Record<string, string[] | undefined>} parts the files that each kind of entrance needs
 * @property {Record<string, string[]>} lessons for each language, the paths of its lessons below `lessons/`
 */

/** @type {Build} */
const build = embeddedJson("entrance-data");
const isSingleFile = "oneFile" in document.documentElement.dataset;

beginVisit();
// The single file also shows the essay and the manual, which have scripts of their own.
if (!/[?&](essay|manual)\b/.test(location.search)) {
  enter();
  explainTerms();
}

function enter() {
  const query = new URLSearchParams(location.search);
  const lesson = query.get("lesson")?.trim();
  const scenario = query.get("scenario")?.trim();
  const run = new URLSearchParams(location.hash.slice(1)).get("run")?.trim();
  // The entrance's own text is requested before the parts, so that it does not wait behind them.
  // The engine continues at a saved step, so the first one is not shown.
  const resumes = lesson && (isSaved(`ringscope/place${location.pathname}?${lesson}`) || hasPlace(lesson));
  if (isAtDoor()) document.documentElement.dataset.opening = "";
  else if (resumes) showFrame(query);
  else if (lesson) showLesson(lesson, showFrame(query));
  else if (run) showRun(showFrame(query));
  else if (scenario) showScenario(scenario, showFrame(query));
  else showFrame(query);
  const opensRun = run || scenario || resumes || hasSavedWork() || document.querySelector("meta[name=ringscope-live]");
  preloadParts([...(lesson || query.has("chapter") ? ["lesson"] : []), ...(query.has("practice") ? ["exercise"] : []), ...(opensRun ? ["run"] : [])]);
}

/**
 * Requests the parts of the engine that these kinds of entrance need.
 * @param {string[]} kinds
 */
function preloadParts(kinds) {
  const files = new Set(kinds.flatMap((kind) => build.parts[kind] ?? []));
  for (const name of files) preload(`${name}.xz`);
}

/**
 * Requests a file that the engine will fetch. The priority is low, so that style sheet and text come first.
 * @param {string} href
 */
function preload(href) {
  if (isSingleFile) return;
  const link = document.createElement("link");
  document.head.append(Object.assign(link, { rel: "preload", as: "fetch", crossOrigin: "anonymous", fetchPriority: "low", href }));
}

/** Whether the engine will restore the reader's cluster, or the work of a tab of version 0.4: src/ui/saving. */
function hasSavedWork() {
  if (parent === window && isKept("ringscope/cluster")) return true;
  const others = location.search.slice(1).split("&").filter((parameter) => !/^((chapter|lesson|challenge|moves|build|practice)(=|$)|$)/.test(parameter));
  return isSaved(`ringscope/tab${location.pathname}${others.length > 0 ? "?" : ""}${others.join("&")}`);
}

/**
 * Whether an earlier visit has stored its place in a lesson: see crates/course/src/lessons/identity.rs.
 * @param {string} lesson its name or address
 */
function hasPlace(lesson) {
  const { href } = Object.assign(document.createElement("a"), { href: lesson.split("#")[0] });
  return [lesson, href].some((name) => isKept(`ringscope/place/${name}`));
}

/** @param {string} key a key in the storage of this tab */
function isSaved(key) {
  try {
    return parent === window && sessionStorage.getItem(key) !== null;
  } catch {
    return false;
  }
}

/** @param {string} key a key in the storage of all tabs */
function isKept(key) {
  try {
    return localStorage.getItem(key) !== null;
  } catch {
    return false;
  }
}

/**
 * @param {string} name the name of a bundled lesson, or a URL
 * @param {Promise<import("./frame.js").Frame>} frame
 */
async function showLesson(name, frame) {
  const { lang } = document.documentElement;
  const listLanguage = lang in build.lessons ? lang : "en";
  const path = build.lessons[listLanguage].find((path) => path.split("/").at(-1) === `${name}.md`);
  const fetched = path ? bundledText(`lessons/starts-${listLanguage}.txt`) : "";
  // The engine's requests then need no round trip.
  if (path) preload(`lessons/${path.replace(/md$/, "txt")}`);
  preload(listLanguage === "en" ? "lessons/index.txt" : `lessons/${listLanguage}/index.txt`);
  const [starts, { ring, panel, title }] = await Promise.all([fetched, frame]);
  if (!path || !starts.startsWith("{")) return (panel ?? ring).append(element("p", "panel hint", translate("opening", { name })));
  // A list names the English lesson where there is no translation.
  const start = lessonStart(JSON.parse(starts)[path], path.includes("/") ? listLanguage : "en");
  if (title) title.append(start.title);
  else start.article.prepend(element("div", "lesson-place"), element("h3", "", start.title));
  (panel ?? ring).append(element("h2", "aloud", translate("lessons")), start.article, element("div", "lesson-foot"));
}

/**
 * @param {string} scenario commands, or the URL of a script, which has no white space
 * @param {Promise<import("./frame.js").Frame>} frame
 */
async function showScenario(scenario, frame) {
  const isUrl = !/\s/.test(scenario);
  const commands = commandsOfScript(isUrl ? await fetchText(scenario) : scenario);
  // The engine's request then needs no round trip, even if the host forbids caching.
  if (isUrl && commands.length > 0) preload(scenario);
  const about = commands.length > 0 ? translate("aboutScript") : translate("opening", { name: scenario });
  (await frame).ring.append(...commandList(translate("script"), about, commands));
}

/** @param {Promise<import("./frame.js").Frame>} frame */
async function showRun(frame) {
  (await frame).ring.append(...commandList(translate("run"), translate("openingRun"), []));
}

/**
 * Returns the text at a URL, or an empty one if it cannot be fetched. The engine then reports why.
 * @param {string} url
 */
async function fetchText(url) {
  try {
    if (!["http:", "https:"].includes(new URL(url, location.href).protocol)) return "";
    const response = await fetch(url, { priority: "high" });
    if (!response.ok) return "";
    return await response.text();
  } catch {
    return "";
  }
}

/**
 * Returns the text of a file that comes with the page.
 * @param {string} path
 * @returns {Promise<string>}
 */
async function bundledText(path) {
  if (!isSingleFile) return fetchText(path);
  await new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
  return embeddedJson("files")[path] ?? "";
}

/** @param {string} id */
function embeddedJson(id) {
  return JSON.parse(document.getElementById(id)?.textContent ?? "{}");
}
