// Marks lines of an editor, as its element's attribute says: `data-marks='[[3, "step", "B"], [7, "error", "!"]]'`.

/**
 * @param {import("prism-code-editor").PrismEditor} editor
 * @param {string} [json]
 */
export function mark({ lines, container, focused }, json = "[]") {
  for (const line of container.querySelectorAll("[data-mark]")) line.removeAttribute("data-mark");
  /** @type {[number, string, string][]} */
  const marks = JSON.parse(json).filter((/** @type {[number]} */ [number]) => number > 0 && lines[number]);
  for (const [number, kind, label] of marks) Object.assign(lines[number].dataset, { mark: kind, label });
  // The text must not move away from a reader who is about to edit it.
  if (marks.length === 0 || focused || container.matches(":hover")) return;
  const { offsetTop, offsetHeight } = lines[marks[0][0]];
  container.scrollTop = Math.min(Math.max(container.scrollTop, offsetTop + 3 * offsetHeight - container.clientHeight), offsetTop - offsetHeight);
}
