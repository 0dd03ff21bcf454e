// A figure's relations with the page around it: its theme and its keys.

/** @type {CanvasRenderingContext2D | null | undefined} */
let pixel;

/**
 * Returns "dark" where the page has light text, however it has chosen that.
 * @param {Element} element
 */
export function themeAround(element) {
  // A canvas converts each notation of colours.
  pixel ??= document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  if (!pixel) return "light";
  pixel.globalCompositeOperation = "copy";
  pixel.fillStyle = getComputedStyle(element).color;
  pixel.fillRect(0, 0, 1, 1);
  const [red, green, blue] = pixel.getImageData(0, 0, 1, 1).data;
  return 0.3 * red + 0.6 * green + 0.1 * blue > 140 ? "dark" : "light";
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
