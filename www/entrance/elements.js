// Elements and texts of the entrances.

/**
 * Creates an element. Strings become text, never HTML.
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} children
 */
export function element(tag, className, ...children) {
  const created = document.createElement(tag);
  if (className) created.className = className;
  created.append(...children);
  return created;
}

// www/language.js has the translations.
const ENGLISH = {
  script: "Script",
  aboutScript: "These commands are about to run.",
  run: "Shared simulation",
  opening: "Loading {name}…",
  openingRun: "Opening the simulation in this link.",
  lessons: "Lessons",
  course: "Course",
};

/**
 * Returns a text in the page's language, with its placeholders filled.
 * @param {keyof typeof ENGLISH} key
 * @param {Record<string, string | number>} values
 */
export function translate(key, values = {}) {
  const root = /** @type {HTMLElement & { loadingWords?: Partial<typeof ENGLISH> }} */ (document.documentElement);
  const text = root.loadingWords?.[key] ?? ENGLISH[key];
  return text.replace(/\{(\w+)\}/g, (_, name) => String(values[name]));
}
