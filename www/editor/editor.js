// Turns text areas into code editors, with syntax highlighting, line numbers, indentation and closing brackets.
//
//   <code-editor data-language="javascript"><textarea id="code-text"></textarea></code-editor>
//
// The page loads this file when it first shows such a text area. The editor has a text area of its own, which takes over
// the id and the text of the original, so that the page's code finds it by the same id.

import { createEditor } from "prism-code-editor";
import { defaultKeymap, editorCommands, setIgnoreTab } from "prism-code-editor/commands";
import "prism-code-editor/languages/clike";
import "prism-code-editor/prism/languages/javascript";
import { complete } from "./completion.js";
import "./lesson.js";
import { mark } from "./marks.js";

// In the page in one file, this script has no address, and only `fetch` reaches the other files.
const { src } = document.currentScript;
const style = document.createElement(src ? "link" : "style");
if (src) document.head.append(Object.assign(style, { rel: "stylesheet", href: src.replace(/\.js$/, ".css") }));
else fetch("editor.css").then(async (file) => document.head.append(Object.assign(style, { textContent: await file.text() })));

// The page handles Tab and Ctrl+Enter itself: src/ui/widgets/code_field.rs. By default, Tab moves the focus instead of
// indenting, so that keyboard users can leave the editor.
setIgnoreTab(true);
const keys = Object.fromEntries(Object.entries(defaultKeymap).filter(([key]) => !/tab|^mod\+enter$|\+m$/i.test(key)));

class CodeEditor extends HTMLElement {
  static observedAttributes = ["data-marks"];

  attributeChangedCallback() {
    if (this.editor) mark(this.editor, this.dataset.marks);
  }

  connectedCallback() {
    // The text area may be added to the document right after this element.
    queueMicrotask(() => this.replaceField());
  }

  replaceField() {
    const field = this.querySelector("textarea");
    if (!field || this.editor) return;
    const hasFocus = document.activeElement === field;
    const { selectionStart, selectionEnd, id, value } = field;
    const options = { language: this.dataset.language, value, wordWrap: true };
    this.editor = createEditor(null, options, editorCommands(keys));
    const { container, textarea, lines } = this.editor;
    container.dir = "ltr";
    field.hidden = true;
    field.removeAttribute("id");
    textarea.id = id;
    this.append(container);
    if (this.dataset.completions) complete(this.editor);
    mark(this.editor, this.dataset.marks);
    this.editor.on("selectionChange", () => {
      // The page's buttons can select a line that is out of view.
      if (this.editor.focused) lines[this.editor.activeLine]?.scrollIntoView({ block: "nearest" });
    });
    if (hasFocus) {
      textarea.focus();
      textarea.setSelectionRange(selectionStart, selectionEnd);
    }
  }
}

// Without its style sheet, the editor would show the text twice. So the plain text areas stay until that has loaded.
style.addEventListener("load", () => customElements.define("code-editor", CodeEditor));
