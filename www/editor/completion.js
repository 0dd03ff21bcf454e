// Completes the names of an API in an editor whose element has `data-completions="ask(node, name);disk.get(key)"`.

import { autoComplete, registerCompletions, strictFilter } from "prism-code-editor/autocomplete";
import { cursorPosition } from "prism-code-editor/cursor";
import { getClosestToken } from "prism-code-editor/utils";

/** @type {import("prism-code-editor/autocomplete").CompletionSource} */
function namesOfApi({ lineBefore, pos, explicit }, editor) {
  const typed = /[\w$.]*$/.exec(lineBefore)?.[0] ?? "";
  if ((typed.length < 2 && !explicit) || getClosestToken(editor, ".string, .comment")) return undefined;
  const all = editor.container.parentElement?.dataset.completions?.split(";") ?? [];
  const options = all.map((it) => ({ label: it.split("(")[0], detail: it.replace(/^[^(]*/, "") }));
  // After a whole name, and after the common variable `node`, Enter has to begin a new line.
  return { from: pos - typed.length, options: options.filter((it) => it.label !== typed && typed !== "node") };
}

registerCompletions(["javascript"], { sources: [namesOfApi] });

/** @param {import("prism-code-editor").PrismEditor} editor */
export function complete(editor) {
  editor.addExtensions(cursorPosition(), autoComplete({ filter: strictFilter }));
}
