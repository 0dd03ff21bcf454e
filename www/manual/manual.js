// What the manual's pages gain from a script: the search, examples to copy, and contents that fold on a phone.

import { highlightText, languages } from "prism-code-editor/prism";
import "prism-code-editor/prism/languages/bash";
import "prism-code-editor/prism/languages/json";
import "prism-code-editor/prism/languages/markup";
import "prism-code-editor/prism/languages/python";
import "prism-code-editor/prism/languages/rust";
import "prism-code-editor/prism/languages/typescript";
import "prism-code-editor/prism/languages/yaml";
import { offerSearch } from "./search.js";

const isOnSite = location.protocol !== "file:" && !("oneFile" in document.documentElement.dataset);

/** @param {Element} code */
function prepareExample(code) {
  const grammar = languages[code.className.replace("language-", "")];
  if (grammar) code.innerHTML = highlightText(code.textContent, grammar);
  const button = Object.assign(document.createElement("button"), { className: "small", textContent: "Copy", ariaLive: "polite" });
  button.onblur = () => (button.textContent = "Copy");
  button.onclick = async () => {
    try {
      await navigator.clipboard.writeText(code.textContent);
      button.textContent = "Copied";
    } catch {
      // There is no access to the clipboard, for example without HTTPS.
      getSelection()?.selectAllChildren(code);
      button.textContent = "Selected: copy it";
    }
  };
  const [pre, example] = [/** @type {Element} */ (code.parentElement), document.createElement("div")];
  example.className = "example";
  pre.replaceWith(example);
  example.append(pre, button);
}

// With the address of this site, an example works as it is.
for (const code of isOnSite ? document.querySelectorAll("code") : []) {
  code.textContent = code.textContent.replaceAll("https://example.org/ringscope/", new URL("../", location.href).href);
}
document.querySelectorAll("pre > code").forEach(prepareExample);

const isWide = matchMedia("(min-width: 861px)");
const fold = () => document.querySelector("details")?.toggleAttribute("open", isWide.matches);
isWide.addEventListener("change", fold);
fold();
const current = /** @type {HTMLElement | null} */ (document.querySelector("nav [aria-current]"));
if (current) current.closest("nav")?.scrollTo(0, current.offsetTop - innerHeight / 3);

offerSearch(/** @type {HTMLElement} */ (document.querySelector("[role=search]")));
