// The page's empty cards, in which an entrance shows its text. They have the classes of the engine's page, and so its
// layout: www/style/layout.css.

import { element, translate } from "./elements.js";

/**
 * @typedef {object} Frame
 * @property {HTMLElement} ring the room in the ring's card, above the progress bar
 * @property {HTMLElement | undefined} panel the room in the side card, if the page will have that card
 * @property {HTMLElement | undefined} title the heading of a lesson, if that has the screen to itself
 */

/**
 * Replaces the general loading page by the frame, as soon as the browser has parsed it. The progress bar and its text
 * move into the frame.
 * @param {URLSearchParams} query
 * @returns {Promise<Frame>}
 */
export function showFrame(query) {
  return new Promise((resolve) => {
    new MutationObserver((_, observer) => {
      const app = document.getElementById("app");
      if (!app?.nextElementSibling) return;
      observer.disconnect();
      resolve(drawFrame(query, query.has("lesson") && !asksForTools(query)));
    }).observe(document.documentElement, { childList: true, subtree: true });
  });
}

/**
 * Whether an address chooses among the tools of the playground, or opens one. See `asks_for_tools` in
 * crates/page/src/address/mod.rs.
 * @param {URLSearchParams} query
 */
function asksForTools(query) {
  const opened = new URLSearchParams(location.hash.slice(1)).getAll("panel");
  const named = [...query.getAll("show"), ...query.getAll("hide"), ...opened].flatMap((list) => list.split(","));
  return named.some((name) => !["", "course", "lessons", "homework"].includes(name) && (name !== "trace" || opened.includes(name)));
}

/**
 * @param {URLSearchParams} query
 * @param {boolean} isLesson whether it is the frame of a lesson's own screen
 * @returns {Frame}
 */
function drawFrame(query, isLesson) {
  const app = /** @type {HTMLElement} */ (document.getElementById("app"));
  const modes = ["embed", "projector"].filter((name) => ["true", "1", ""].includes(query.get(name) ?? "false"));
  for (const mode of modes) document.documentElement.toggleAttribute(`data-${mode}`, true);
  const isGame = ["challenge", "build", "practice"].some((name) => query.has(name)) && !query.has("lesson");
  const isTask = isGame || isLesson;
  const hasSide = isLesson || (!modes.includes("projector") && (query.get("show") !== "trace" || query.has("lesson")));

  const hasTimeline = !isTask && !query.get("hide")?.split(",").includes("trace") && (query.has("view") || isViewOpen(hasSide));
  const ring = element("div", "entrance-room");
  const progress = element("div", "entrance-progress", ...app.querySelectorAll("#loading-words, #loading-bar"));
  const page = element("main", "page entrance", element("section", "card ring-pane", ring, progress));
  page.classList.toggle("without-timeline", !hasTimeline);
  page.classList.toggle("without-side", !hasSide);
  if (hasTimeline) page.append(element("div", "card time-pane"));
  const panel = hasSide ? element("div", "place") : undefined;
  if (panel) page.append(element("div", "card side-pane", ...(isTask ? [] : [element("div", "places")]), panel));
  if (isTask) page.classList.add("task", isGame ? "game" : "is-lesson");
  else page.append(element("div", "playback"));

  const title = isLesson ? element("h1", "") : undefined;
  if (title) {
    const back = element("span", "button ghost", "← ", element("span", "is-roomy", translate("course")));
    app.replaceChildren(element("header", "head task-head", ...(modes.length > 0 ? [] : [back]), title), page);
  } else if (modes.length > 0 && !isGame) {
    page.prepend(element("h1", "aloud", "Ringscope"));
    app.replaceChildren(page);
  } else {
    app.replaceChildren(element("header", "head", element("h1", "brand", "Ringscope")), page);
  }
  if (parent !== window && !document.hasFocus()) leaveWheelToHost();
  return { ring, panel, title };
}

/**
 * Whether the view will have a card, if there is room for that: src/ui/shell/view_card.rs.
 * @param {boolean} hasSide
 */
function isViewOpen(hasSide) {
  let choice = null;
  try {
    choice = localStorage.getItem("ringscope/view");
  } catch {
    // Without storage, the reader has made no choice.
  }
  const hasRoomToSpare = matchMedia("(min-width: 1600px), (min-width: 761px) and (max-width: 1199.98px) and (orientation: portrait)");
  return choice === null ? hasRoomToSpare.matches || !hasSide : choice === "open";
}

/** Lets the mouse wheel scroll the host page until the frame gets the focus, as the engine does. */
function leaveWheelToHost() {
  const root = document.documentElement;
  root.toggleAttribute("data-left", true);
  addEventListener("focus", () => root.removeAttribute("data-left"), { once: true });
}
