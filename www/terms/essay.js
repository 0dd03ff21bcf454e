// Marks the terms of the glossary in the essay, each where it first appears in a section.
// crates/course/src/lessons/glossary.rs describes the glossary's file.

import { explainTerms } from "./meaning.js";

/** @typedef {{ name: string, meaning: string }} Term */

/** Elements whose words define a term, name a node, or are a link already. */
const NOT_MARKED = "dfn, code, a, b";

explainTerms();
fetch(`${"oneFile" in document.documentElement.dataset ? "" : "../"}text/glossary-en.txt`)
  .then(async (response) => response.ok && markTerms(readGlossary(await response.text())))
  // Without the file, terms are ordinary words.
  .catch(() => {});

/**
 * Returns the term of each form, in lower case.
 * @param {string} text
 */
function readGlossary(text) {
  /** @type {Map<string, Term>} */
  const terms = new Map();
  for (const paragraph of text.trim().split(/\r?\n\r?\n/)) {
    const [head, ...lines] = paragraph.split(/\r?\n/);
    const [name, forms] = head.split(":");
    const term = { name, meaning: lines.join(" ") };
    for (const form of forms.split(",")) terms.set(form.trim().toLowerCase(), term);
  }
  terms.delete("");
  return terms;
}

/** @param {Map<string, Term>} terms */
function markTerms(terms) {
  const forms = [...terms.keys()].sort((a, b) => b.length - a.length).map((form) => form.replaceAll(" ", "\\s+"));
  const pattern = new RegExp(`(?<![\\w-])(${forms.join("|")})(?![\\w-])`, "i");
  const marked = new Set();
  /** @param {string} words */
  const mark = (words) => {
    const term = terms.get(words.toLowerCase().replace(/\s+/g, " "));
    if (!term || marked.has(term)) return words;
    marked.add(term);
    const span = Object.assign(document.createElement("span"), { className: "term", role: "button", tabIndex: 0 });
    Object.assign(span.dataset, term);
    span.append(words);
    return span;
  };
  for (const block of document.querySelectorAll("main h2, main p, main li")) {
    if (block.localName === "h2") marked.clear();
    else for (const text of textsOf(block)) text.replaceWith(...text.data.split(pattern).map(mark));
  }
}

/**
 * @param {Node} node
 * @returns {Text[]}
 */
function textsOf(node) {
  if (node instanceof Text) return [node];
  return node instanceof Element && node.matches(`${NOT_MARKED}, .term`) ? [] : [...node.childNodes].flatMap(textsOf);
}
