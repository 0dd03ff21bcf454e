// A figure's relations with the page around it: its theme, its background and its keys.

/** @type {CanvasRenderingContext2D | null | undefined} */
let pixel;

/**
 * Returns the red, green, blue and opacity of a colour in any notation, each from 0 to 255.
 * @param {string} colour
 */
function channelsOf(colour) {
  pixel ??= document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  if (!pixel) return [0, 0, 0, 0];
  pixel.globalCompositeOperation = "copy";
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  return [...pixel.getImageData(0, 0, 1, 1).data];
}

/** @param {string} colour */
function isLight(colour) {
  const [red, green, blue] = channelsOf(colour);
  return 0.3 * red + 0.6 * green + 0.1 * blue > 140;
}

/**
 * Returns "dark" where the page has light text, however it has chosen that.
 * @param {Element} element
 */
export function themeAround(element) {
  return isLight(getComputedStyle(element).color) ? "dark" : "light";
}

/**
 * Returns the colour behind an element, if the text of a theme can be read on it.
 * @param {Element} element
 * @param {string} theme
 */
export function backgroundAround(element, theme) {
  // The browser's own background has the theme of the page's text.
  let colour = themeAround(document.documentElement) === "dark" ? "#121212" : "#fff";
  for (let outer = /** @type {Element | null} */ (element); outer; outer = outer.parentElement) {
    const { backgroundColor } = getComputedStyle(outer);
    if (channelsOf(backgroundColor)[3] === 255) {
      colour = backgroundColor;
      break;
    }
  }
  return isLight(colour) === (theme === "light") ? colour : undefined;
}

/**
 * Calls back when the page may have another theme, until the signal aborts.
 * @param {() => void} callback
 * @param {AbortSignal} signal
 */
export function onThemeChange(callback, signal) {
  const observer = new MutationObserver(callback);
  for (const element of [document.documentElement, document.body]) observer.observe(element, { attributes: true });
  signal.addEventListener("abort", () => observer.disconnect());
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", callback, { signal });
  document.addEventListener("transitionend", ({ propertyName }) => propertyName === "color" && callback(), { signal });
}

/**
 * Leaves the keyboard to the page after a click, so that a clicker still turns the slides. The keys that a focused control
 * uses are kept from the page's shortcuts, which cannot see the control.
 * @param {ShadowRoot} root
 */
export function shareKeys(root) {
  root.addEventListener("pointerup", () =>
    setTimeout(() => {
      const focused = /** @type {HTMLElement | null} */ (root.activeElement);
      if (focused?.matches("input:not([type=range]), select, dialog, dialog *")) return;
      focused?.blur();
      root.host.dispatchEvent(new Event("keys-released"));
    }),
  );
  root.addEventListener("keydown", (event) => {
    const { key } = /** @type {KeyboardEvent} */ (event);
    const isUsed = event.target instanceof HTMLInputElement ? !/^(Page|Escape)/.test(key) : key === " ";
    if (isUsed || root.querySelector("dialog[open]")) event.stopPropagation();
  });
}
