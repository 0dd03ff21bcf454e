// The title and first paragraphs of a bundled lesson, where and as the engine will show them.

import { element } from "./elements.js";

/**
 * @param {string} html the start of a lesson, as xtask/src/page/lesson_starts.rs has rendered it
 * @param {string} language the language of the lesson
 */
export function lessonStart(html, language) {
  const [title, ...blocks] = Object.assign(element("div", ""), { innerHTML: html }).children;
  const parts = blocks.map((block) => Object.assign(element("div", "part", block), { lang: language }));
  const article = element("article", "lesson", element("div", "lesson-steps", element("i", "")), ...parts);
  // It has no controls, so the keyboard could not scroll it otherwise.
  article.tabIndex = 0;
  keepScrollPosition(article);
  return { title: title.textContent ?? "", article };
}

/**
 * Scrolls the engine's lesson as far as the reader has scrolled this one.
 * @param {HTMLElement} article
 */
function keepScrollPosition(article) {
  let top = 0;
  article.addEventListener("scroll", () => {
    if (article.isConnected) top = article.scrollTop;
  });
  new MutationObserver((_, observer) => {
    const successor = document.getElementById("lesson-step")?.closest(".lesson");
    if (!successor) return;
    observer.disconnect();
    successor.scrollTop = top;
  }).observe(document.body, { childList: true, subtree: true });
}
