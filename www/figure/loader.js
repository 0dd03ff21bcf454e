// Loads the engine and the style sheets that all figures of a page share. The build replaces the names of their files:
// see xtask/src/page/assets.rs.

import { fetchMainFile } from "../engine-file.js";

/**
 * See src/ui/figure/mod.rs.
 * @typedef {{ setSeen(isSeen: boolean): void, repaint(): void, remove(): void }} Mounted
 * @typedef {object} Engine
 * @property {(root: Element, query: string) => Promise<Mounted>} mount
 * @property {Record<string, CSSStyleSheet>} sheets for each theme
 */

/** @typedef {HTMLScriptElement & { engine?: { mount: Engine["mount"], css: string } }} Script In the page in one file, it has the engine. */

// `document.currentScript` is null in a module.
const script = /** @type {Script} */ (document.currentScript ?? document.querySelector('script[src*="ring-figure.js"]'));
export const FOLDER = new URL("./", script.src || location.href);

/** @type {Promise<Engine | undefined> | undefined} */
let loading;

/**
 * Returns nothing if this page may not run the engine: if it is on another site and the engine's host does not allow
 * that, or under a strict content security policy.
 * @param {string} language that of the first call holds for all figures
 */
export function loadEngine(language) {
  return (loading ??= startEngine(language).catch(() => undefined));
}

/**
 * @param {string} language
 * @returns {Promise<Engine>}
 */
async function startEngine(language) {
  const { mount, css } = script.engine ?? (await fetchEngine(language));
  return { mount, sheets: { light: sheetOf(css, "not all"), dark: sheetOf(css, "all") } };
}

/** @param {string} language */
async function fetchEngine(language) {
  const imported = import(new URL("./engine.js", FOLDER).href);
  const [bindings, wasm, css, catalogue] = await Promise.all([
    imported,
    fetchMainFile(imported, FOLDER),
    fetchText(new URL("./embedded.css", FOLDER)),
    language === "de" ? fetchText(new URL("text/de.txt", FOLDER)) : "",
    addTypeface(),
  ]);
  await bindings.default({ module_or_path: wasm });
  if (catalogue) bindings.translateFigures(language, catalogue);
  return { mount: bindings.mountFigure, css };
}

/** A shadow root cannot declare a typeface, so the page gets it. Without it, figures have Arial. */
async function addTypeface() {
  const family = "Ringscope Figtree";
  if ([...document.fonts].some((face) => face.family.includes(family))) return;
  try {
    const file = await (await fetch(new URL("./figtree.woff2", FOLDER))).arrayBuffer();
    document.fonts.add(await new FontFace(family, file, { weight: "400 800" }).load());
  } catch {
    // The file is missing, or the page does not allow it.
  }
}

/** @param {URL} url */
export async function fetchText(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
  return response.text();
}

/**
 * Adapts the page's styles to a shadow root, and makes them independent of the host's font size.
 * @param {string} css
 * @param {string} whenDark a media query that always or never matches
 */
function sheetOf(css, whenDark) {
  const sheet = new CSSStyleSheet();
  const inPixels = css.replace(/([\d.]+)rem\b/g, (_, size) => `${16 * size}px`);
  sheet.replaceSync(inPixels.replaceAll(":root", ".embedded").replace(/\(prefers-color-scheme: ?dark\)/g, ` ${whenDark}`));
  return sheet;
}
