// The search through all sections of the manual. xtask/src/manual writes them above this script.

import MiniSearch from "minisearch";

/** @typedef {{ id: string, chapter: string, title: string, text: string }} Section Its `id` is its address. */

const MOST_RESULTS = 12;
/** @type {MiniSearch<Section> | undefined} */
let index;

/** The words of a question that say nothing about its subject. */
const FILLERS = /\b(a|an|the|how|what|where|why|do|does|can|i|my|is|are|in|on|to|of|for|with)\b/gi;

/** Pages that come after the others: the glossary only defines a term, and the other two are about the source. */
const LESSER_PAGES = /^(glossary|contributing|architecture)\.html/;

/**
 * Returns the sections, and the status that says how well they match.
 * @param {string} question
 * @returns {[import("minisearch").SearchResult[], string]}
 */
function find(question) {
  const words = question.replace(FILLERS, "").trim() || question;
  if (!index) {
    const fields = ["chapter", "title", "text"];
    index = new MiniSearch({ fields, storeFields: fields, tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u) });
    index.addAll(/** @type {any} */ (globalThis).sections);
  }
  /** @type {import("minisearch").SearchOptions} */
  const options = {
    prefix: (word) => word.length > 1,
    boost: { title: 4 },
    boostDocument: (id) => (LESSER_PAGES.test(id) ? 0.5 : 1),
    weights: { prefix: 0.1, fuzzy: 0.1 },
  };
  const exact = index.search(words, { ...options, combineWith: "AND" });
  if (exact.length > 0) return [exact, `Sections found: ${exact.length}`];
  const partial = index.search(words, options);
  if (partial.length > 0) return [partial, `No section has all of these words. Sections with some: ${partial.length}`];
  const similar = index.search(words, { ...options, fuzzy: 0.2 });
  return [similar, similar.length > 0 ? `No section has “${words}”. Sections with similar words: ${similar.length}` : "Nothing found"];
}

/**
 * @param {string} tag
 * @param {(Node | string)[]} children
 */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** @param {import("minisearch").SearchResult} found */
function result({ id, chapter, title, text, terms }) {
  // A term has only letters and digits.
  const pattern = new RegExp(`\\b(${terms.join("|")})\\b`, "i");
  const start = text.lastIndexOf(" ", text.search(pattern) - 40) + 1;
  const pieces = `${start > 0 ? "… " : ""}${text.slice(start, start + 150)} …`.split(pattern);
  const excerpt = element("small", ...pieces.map((piece, at) => (at % 2 ? element("mark", piece) : piece)));
  const link = element("a", element("b", title === chapter ? title : `${chapter} › ${title}`), excerpt);
  link.setAttribute("href", "oneFile" in document.documentElement.dataset ? `?manual=${id.replace(".html", "")}` : id);
  return element("li", link);
}

/** @param {HTMLElement} box */
export function offerSearch(box) {
  const [field] = box.getElementsByTagName("input");
  const [status, list] = box.querySelectorAll("p, ul");
  /** @param {string} words */
  const show = (words) => {
    const [found, summary] = words ? find(words) : [[], ""];
    status.textContent = summary;
    list.replaceChildren(...found.slice(0, MOST_RESULTS).map(result));
  };
  field.oninput = field.onfocus = () => show(field.value.trim());
  box.onkeydown = (event) => {
    if (event.isComposing) return;
    const stops = [field, ...list.querySelectorAll("a")];
    const at = stops.findIndex((it) => it === event.target);
    if (event.key === "ArrowDown") stops[at + 1]?.focus();
    else if (event.key === "ArrowUp") stops[at - 1]?.focus();
    else if (event.key === "Enter") stops[at || 1]?.click();
    else if (event.key === "Escape") {
      field.focus();
      show("");
    } else return;
    event.preventDefault();
  };
  addEventListener("focusin", ({ target }) => box.contains(/** @type {Node} */ (target)) || show(""));
  addEventListener("click", ({ target }) => target === field || show(""));
  box.hidden = false;
}
