// `<ring-figure>`: the ring or one view in another page. docs/embed.md describes it. The build joins this file and its
// imports into the classic script ring-figure.js.

import { backgroundAround, onThemeChange, shareKeys, themeAround } from "./host.js";
import { FOLDER, fetchText, loadEngine } from "./loader.js";

/** The attributes that the engine reads. */
const PASSED = ["view", "controls", "play", "speed", "item", "positions", "tokens", "keys", "n", "zones", "changes"];
const HEIGHT = 480;
/** The part of a figure that has to be in view for it to play. */
const SEEN = 0.45;

/** Resolves when the figures so far have been drawn. @type {Promise<unknown>} */
let farFigures = new Promise((resolve) => (document.readyState === "complete" ? resolve(undefined) : addEventListener("load", resolve)));

// eslint-disable-next-line baseline-js/use-baseline -- Safari has no `requestIdleCallback`, and gets a timer.
const whenIdle = () => new Promise((resolve) => (typeof requestIdleCallback === "function" ? requestIdleCallback(resolve, { timeout: 500 }) : setTimeout(resolve, 50)));

class RingFigure extends HTMLElement {
  static observedAttributes = [...PASSED, "data-controls", "src", "height", "theme"];

  #root = this.attachShadow({ mode: "open" });
  #size = new CSSStyleSheet();
  /** Ends all that belongs to the current attributes. @type {AbortController | undefined} */
  #showing;

  constructor() {
    super();
    shareKeys(this.#root);
  }

  connectedCallback() {
    this.#showing?.abort();
    const { signal } = (this.#showing = new AbortController());
    // The size is final before the engine loads, so that the text below does not move.
    this.#size.replaceSync(`
      :host { display: block; direction: ltr; height: ${Number(this.getAttribute("height")) || HEIGHT}px }
      :host([hidden]) { display: none }
      :host > * { display: block; width: 100%; height: 100%; border: 0; container-type: size }
      :host > :is(div:empty, [role=alert]) { border-radius: 12px; background: #8881 }
      :host > [role=alert] { box-sizing: border-box; padding: 16px; font: 15px system-ui }
    `);
    const box = document.createElement("div");
    this.#root.adoptedStyleSheets = [this.#size];
    this.#root.replaceChildren(box);
    /** @type {Promise<void> | undefined} */
    let shown;
    const show = () =>
      (shown ??= this.#show(box, signal).catch((error) => {
        box.setAttribute("role", "alert");
        box.textContent = error.message;
      }));
    this.#observe({ rootMargin: "100%" }, signal, (entries, observer) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      show();
    });
    // Printing waits for nothing, so the figures that are far from the window are drawn too, one after the other.
    farFigures = farFigures.then(whenIdle).then(() => (signal.aborted ? undefined : show()));
  }

  disconnectedCallback() {
    this.#showing?.abort();
    this.#showing = undefined;
  }

  attributeChangedCallback() {
    if (this.#showing) this.connectedCallback();
  }

  get #theme() {
    return this.getAttribute("theme")?.match(/^(light|dark)$/)?.[0] ?? themeAround(this);
  }

  /**
   * @param {HTMLElement} box
   * @param {AbortSignal} signal
   */
  async #show(box, signal) {
    const [lang] = (this.closest("[lang]")?.getAttribute("lang") ?? "en").split("-");
    const engine = await loadEngine(lang);
    const query = await this.#query();
    if (signal.aborted) return;
    if (!engine) return this.#showFrame(`${query}&${new URLSearchParams({ lang })}`, signal);
    const adopt = () => {
      this.#root.adoptedStyleSheets = [this.#size, engine.sheets[this.#theme]];
      const background = backgroundAround(this, this.#theme);
      box.classList.toggle("is-on-page", background !== undefined);
      box.style.setProperty("--around", background ?? "");
    };
    adopt();
    const figure = await engine.mount(box, query);
    if (signal.aborted) return figure.remove();
    signal.addEventListener("abort", () => figure.remove());
    const refresh = () => {
      adopt();
      figure.repaint();
    };
    onThemeChange(refresh, signal);
    this.#observe({ threshold: [0, SEEN] }, signal, (entries) => {
      const { intersectionRatio, isIntersecting, boundingClientRect } = entries[entries.length - 1];
      figure.setSeen(intersectionRatio >= SEEN || (isIntersecting && boundingClientRect.height > innerHeight + 1));
      if (isIntersecting) refresh();
      // On a phone, each canvas takes megabytes. The next repaint gives it its size again.
      else box.querySelector(".ring-messages")?.setAttribute("width", "0");
    });
  }

  async #query() {
    const src = this.getAttribute("src");
    const scenario = src ? await fetchText(new URL(src, this.baseURI)) : (this.textContent ?? "");
    // Minifiers remove the value of `controls`, which is a boolean attribute of <video>.
    const valueOf = (/** @type {string} */ name) => this.getAttribute(name) || (name === "controls" && this.dataset.controls) || "";
    const given = PASSED.map((name) => [name, valueOf(name)]).filter(([, value]) => value);
    return String(new URLSearchParams([...given, ["scenario", scenario]]));
  }

  /**
   * Shows the figure with an engine of its own.
   * @param {string} query
   * @param {AbortSignal} signal
   */
  #showFrame(query, signal) {
    if (this.hasAttribute("data-in-frame")) throw new Error("The figure could not be loaded. Check your connection and reload the page.");
    const frame = Object.assign(document.createElement("iframe"), { title: this.ariaLabel || "Ringscope" });
    const load = () => {
      const { href } = new URL(`figure.html#${query}&theme=${this.#theme}`, FOLDER);
      if (frame.src === href) return;
      // Outside of the document, a new address adds no entry to the browser's history.
      frame.remove();
      this.#root.replaceChildren(Object.assign(frame, { src: href }));
    };
    load();
    onThemeChange(load, signal);
  }

  /**
   * @param {IntersectionObserverInit} options
   * @param {AbortSignal} signal
   * @param {IntersectionObserverCallback} callback
   */
  #observe(options, signal, callback) {
    const observer = new IntersectionObserver((entries) => signal.aborted || callback(entries, observer), options);
    observer.observe(this);
    signal.addEventListener("abort", () => observer.disconnect());
  }
}

// The page may include this file twice.
if (!customElements.get("ring-figure")) customElements.define("ring-figure", RingFigure);
