// Holds back the result of each experiment until the reader has tried its figure. The browser's search still finds the
// text, and essay.css prints it. A browser whose search could not find it shows it from the start.

if ("onbeforematch" in document.body) document.querySelectorAll(".result").forEach(holdBack);

/** @param {Element} result the element after a figure */
function holdBack(result) {
  const button = Object.assign(document.createElement("button"), { type: "button", textContent: "Show the result" });
  const prompt = Object.assign(document.createElement("p"), { className: "try-first" });
  const figure = result.previousElementSibling;
  const show = () => {
    result.removeAttribute("hidden");
    prompt.remove();
  };
  figure?.addEventListener("input", show);
  figure?.addEventListener("click", (event) => {
    if (event.composedPath().some((it) => it instanceof HTMLButtonElement && it.name !== "play")) show();
  });
  result.addEventListener("beforematch", show);
  button.addEventListener("click", () => {
    show();
    Object.assign(/** @type {HTMLElement} */ (result), { tabIndex: -1 }).focus();
  });
  prompt.append("Try it in the figure first. ", button);
  result.setAttribute("hidden", "until-found");
  result.before(prompt);
}
