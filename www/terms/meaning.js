// Shows the meaning of a term when it is clicked. A term is an element of the class `term`, with `data-name` and
// `data-meaning`. Lessons and challenges get theirs from src/ui/widgets/terms.rs, and the essay from essay.js.

/** The distance of the note from its term and from the edges of the window, in CSS pixels. */
const GAP = 8;

/** @type {HTMLElement | undefined} */
let openTerm;

export function explainTerms() {
  addEventListener("click", (event) => {
    if (!(event.target instanceof Element) || event.target.closest("#term-meaning")) return;
    const term = termOf(event);
    // A term in the label of a field must not choose that field.
    if (term) event.preventDefault();
    toggleMeaning(term);
  });
  // Before the page's own shortcuts, which use Space and Escape too.
  addEventListener("keydown", onTermKey, { capture: true });
  addEventListener("focusin", (event) => termOf(event) === openTerm || toggleMeaning(undefined));
  addEventListener("scroll", placeMeaning, { capture: true, passive: true });
  addEventListener("resize", placeMeaning);
}

/** @param {Event} event */
function termOf({ target }) {
  return (target instanceof Element && /** @type {HTMLElement | null} */ (target.closest(".term"))) || undefined;
}

/** @param {KeyboardEvent} event */
function onTermKey(event) {
  const term = ["Enter", " "].includes(event.key) ? termOf(event) : undefined;
  if (term || (openTerm && event.key === "Escape")) {
    event.preventDefault();
    event.stopPropagation();
    toggleMeaning(term);
  } else if (openTerm) {
    // The key may lead to another step.
    setTimeout(placeMeaning);
  }
}

/**
 * Closes the open meaning, and shows that of a term unless it was the open one.
 * @param {HTMLElement | undefined} term
 */
function toggleMeaning(term) {
  if (!term && !openTerm) return;
  openTerm?.setAttribute("aria-expanded", "false");
  openTerm = term === openTerm ? undefined : term;
  const note = meaningNote();
  if (!openTerm) return note.replaceChildren();
  const { name = "", meaning = "" } = openTerm.dataset;
  openTerm.setAttribute("aria-expanded", "true");
  note.replaceChildren(Object.assign(document.createElement("b"), { textContent: name }), meaning);
  placeMeaning();
}

/** The note stays in the document, so that screen readers announce its new text. */
function meaningNote() {
  const note = document.getElementById("term-meaning") ?? document.body.appendChild(document.createElement("div"));
  return Object.assign(note, { id: "term-meaning", role: "status" });
}

/** Puts the note below its term, or above it if there is no room. */
function placeMeaning() {
  if (!openTerm) return;
  if (!openTerm.isConnected) return toggleMeaning(undefined);
  const note = meaningNote();
  const term = openTerm.getBoundingClientRect();
  const { width, height } = note.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const fitsBelow = term.bottom + height + 2 * GAP <= clientHeight;
  note.style.left = `${Math.max(GAP, Math.min(term.left, clientWidth - width - GAP))}px`;
  note.style.top = `${fitsBelow ? term.bottom + GAP : Math.max(GAP, term.top - height - GAP)}px`;
}
