// The simplest Markdown of lessons, read as the engine reads it: paragraphs, lists, code, emphasis and links to the web.
// tests/e2e/entrances.test.mjs compares the results of both.

import { element } from "./elements.js";

/** The beginnings of other blocks and of other kinds of question, and other markup within a line. */
const OTHER_BLOCK = /^(?:[#>|+]|\s+(?:[-*]|\d+\.) | {4}|[-=*`~]{3}|\[\s*x?\s*\]|number:|nodes:)/i;
const OTHER_MARKUP = /[$|]|\{\{|!\[|\b_|&#?\w+;|\][[:]|\]\((?![a-z]+:)|\(mailto:/;

/**
 * Whether these lines have no other markup than this file knows.
 * @param {string[]} lines
 */
export function isSimple(lines) {
  return !lines.some((line) => OTHER_BLOCK.test(line) || OTHER_MARKUP.test(line));
}

/**
 * Returns the paragraphs and lists of the lines between two empty lines.
 * @param {string[]} lines
 */
export function passages(lines) {
  /** @type {{ tag: string, text: string }[]} */
  const pieces = [];
  for (const line of lines.map((line) => line.trim())) {
    const item = /^(?:([-*])|\d{1,3}\.) (.*)/.exec(line);
    const last = pieces.at(-1);
    if (item) pieces.push({ tag: item[1] ? "ul" : "ol", text: item[2] });
    else if (last) last.text += ` ${line}`;
    else pieces.push({ tag: "p", text: line });
  }
  /** @type {HTMLElement[]} */
  const blocks = [];
  for (const { tag, text } of pieces) {
    if (tag === "p" || blocks.at(-1)?.localName !== tag) blocks.push(element(tag, ""));
    blocks.at(-1)?.append(...(tag === "p" ? spans(text) : [element("li", "", ...spans(text))]));
  }
  return blocks;
}

/**
 * Each kind of markup, and what it becomes.
 * @type {[RegExp, (match: RegExpExecArray) => Node | string][]}
 */
const MARKUP = [
  [/^\\([!-/:-@[-`{-~])/, ([, character]) => character],
  [/^`([^`]+)`/, ([, code]) => element("code", "", code)],
  [/^\*\*(?!\s)((?:[^*]|\*(?!\*))*[^\s*])\*\*/, ([, text]) => element("strong", "", ...spans(text))],
  [/^\*(?!\s)([^*]*[^\s*])\*/, ([, text]) => element("em", "", ...spans(text))],
  // These words become a button when the engine has loaded.
  [/^\[([^\]]*)\]\((?:node|replica|find):[^)]*\)/, ([, text]) => element("span", "link", ...spans(text))],
  [/^\[([^\]]*)\]\(term:[^)]*\)/, ([, text]) => element("span", "", ...spans(text))],
  [
    /^\[([^\]]*)\]\((https?:\/\/(?:[^\s()]|\([^\s()]*\))*)\)/,
    ([, text, href]) =>
      Object.assign(element("a", "", ...spans(text)), { href, target: "_blank", rel: "noopener noreferrer" }),
  ],
];

/**
 * Returns a text with its markup as elements.
 * @param {string} text
 * @returns {(Node | string)[]}
 */
export function spans(text) {
  const nodes = [];
  for (let rest = text; rest; ) {
    const [pattern, convert] = MARKUP.find(([pattern]) => pattern.test(rest)) ?? [/^[^][^`*[\\]*/, ([plain]) => plain];
    const match = /** @type {RegExpExecArray} */ (pattern.exec(rest));
    nodes.push(convert(match));
    rest = rest.slice(match[0].length);
  }
  return nodes;
}
