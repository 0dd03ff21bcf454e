/**
 * `<ring-scope>`: embeds a simulated cluster in a course page. No dependencies, no build step.
 *
 *     <script src="https://example.org/ringscope/ring-scope.js" defer></script>
 *     <ring-scope lesson="05-stale-read"></ring-scope>
 *
 * The element shows the page beside this file in an iframe, which loads when the reader scrolls near it. It is as high
 * as its content, or as a lower window if the content can shrink that far. If CSS gives the element a height, as on a slide, the iframe has that height. Content
 * between the tags is shown only without JavaScript. A script element with type="module" works too, but for a
 * page on another site, the server must then send Access-Control-Allow-Origin.
 *
 * Attributes, all optional. Changing one reloads the cluster:
 *
 *   scenario chapter lesson challenge build assignment seed nodes n r w show hide view theme motion lang autoplay speed projector
 *              the same as the page's query parameters. A relative address names a file beside the host
 *              page, or else one beside this script
 *   data-autoplay   the same as `autoplay`, whose value minifiers remove
 *   level      the same as `build`
 *   exercise   the line of an exercise, such as "quorums n=5"
 *   run        a shared run: the part of its link after `#run=`
 *   panel      the open panel
 *   title      the title of the iframe, for screen readers
 *   height     the height in pixels until the content has loaded (640)
 *   sandbox    the iframe's sandbox attribute, such as "allow-scripts"
 *
 * Events, with the message as `event.detail`. All except `resize` bubble, so one listener on the document gets
 * the events of all clusters in the page:
 *
 *   ready      { version }                                     commands and requests are accepted now
 *   state      { now, playing, running, up, down, answer }     virtual time in ms, number of open requests, letters
 *                                                              of the nodes that are up and down, last response
 *   goal       { lesson, goal, goals, reached }                a goal of a lesson, counted from 1
 *   resize     { height, least }                               in CSS pixels
 *
 * `command(text)` runs a line of the scenario language:
 *
 *     const scope = document.querySelector("ring-scope");
 *     await scope.command("crash B");
 *     const { outcome, text } = await scope.command("get Airports DEN");   // outcome: "done" or "failed"
 *
 * `request(operation, body)` sends a DynamoDB API request. The AWS SDK uses it through sdk/handler.js.
 */

// In a block, because top-level names of a classic script would be global in the host page.
{
  /** The version of the message format between the host page and the iframe: see src/ui/host/mod.rs. */
  const VERSION = 1;

  // `document.currentScript` is null in a module, and `import.meta` is a syntax error in a classic script.
  const script = document.currentScript ?? document.querySelector('script[src*="ring-scope.js"]');
  // A bundle has no such script element. There, api/element-page.js names the page.
  const PAGE = globalThis[Symbol.for("ringscope.page")] ?? new URL("./", script.src);
  const IN_QUERY = [
    "scenario", "chapter", "lesson", "challenge", "build", "assignment", "seed", "nodes", "n", "r", "w",
    "show", "hide", "view", "theme", "motion", "lang", "autoplay", "speed", "projector",
  ];
  const IN_FRAGMENT = ["run", "panel"];
  const FRAME_ATTRIBUTES = ["title", "height", "sandbox"];
  const EVENTS = ["ready", "state", "goal", "resize"];
  /** The keys of a clicker, with the codes that reveal.js reads. */
  const KEY_CODES = new Map([["PageUp", 33], ["PageDown", 34]]);
  const FILES = ["scenario", "lesson", "challenge", "build", "assignment"];

  /** Whether a value is a relative address: no command, no name of a bundled file, and no full address. */
  const isRelative = (name, value) => /^[^\s:]+$/.test(value) && (name === "scenario" || /[/.]/.test(value));

  /** Makes a parameter name the file beside the host page, if there is one. Some hosts answer any request with a page. */
  const preferHost = async (parameters, name) => {
    const response = await fetch(parameters.get(name), { method: "HEAD" }).catch(() => null);
    if (response?.ok && !response.headers.get("content-type")?.includes("html")) parameters.set(name, response.url);
  };

  class RingScope extends HTMLElement {
    static observedAttributes = [...IN_QUERY, ...IN_FRAGMENT, ...FRAME_ATTRIBUTES, "data-autoplay", "level", "exercise"];

    #frame = null;
    /** The iframe's origin; null until it accepts messages. */
    #origin = null;
    /** Commands and requests that wait for an answer, by their ids. */
    #pending = new Map();
    #count = 0;
    #reloads = false;
    #listener = (event) => this.#onMessage(event);

    connectedCallback() {
      if (!this.shadowRoot) {
        const style = new CSSStyleSheet();
        style.replaceSync(`
          :host { display: block }
          :host([hidden]) { display: none }
          iframe { display: block; inline-size: 100%; min-block-size: 100%; max-block-size: 100%; border: 0 }
        `);
        this.attachShadow({ mode: "open" }).adoptedStyleSheets = [style];
      }
      addEventListener("message", this.#listener);
      this.#load();
    }

    disconnectedCallback() {
      removeEventListener("message", this.#listener);
      this.#unload();
    }

    attributeChangedCallback() {
      if (!this.#frame || this.#reloads) return;
      // Attributes that change in the same task cause a single reload.
      this.#reloads = true;
      queueMicrotask(() => {
        this.#reloads = false;
        if (!this.#frame) return;
        this.#unload();
        this.#load();
      });
    }

    /**
     * Runs one line of the scenario language, as soon as the cluster has loaded.
     * @param {string} text such as `crash B` or `put Airports DEN '{"gates": 99}'`
     * @returns {Promise<{outcome: "done" | "failed", text: string}>} the result. A cluster that is scrolled out of
     *   view is paused, and answers when it is visible again.
     * @throws {Error} if the line is invalid; the message says why
     */
    command(text) {
      return this.#post({ type: "command", text });
    }

    /**
     * Sends a DynamoDB API request, as soon as the cluster has loaded.
     * @param {string} operation such as `GetItem`
     * @param {string} body the input, as DynamoDB JSON
     * @returns {Promise<{status: number, body: string}>} the HTTP status and body, also for an error of DynamoDB
     * @throws {Error} if the reader went to another time or branch before the request completed
     */
    request(operation, body) {
      return this.#post({ type: "request", operation, body });
    }

    #post(message) {
      return new Promise((resolve, reject) => {
        const id = ++this.#count;
        this.#pending.set(id, { message, resolve, reject, sent: false });
        if (this.#origin) this.#send();
      });
    }

    /** The address of the page in the iframe. */
    get src() {
      const given = (names) => names.filter((name) => this.hasAttribute(name));
      const pairs = (names) => given(names).map((name) => [name, this.getAttribute(name)]);
      const url = new URL(PAGE);
      url.search = new URLSearchParams([["embed", "true"], ...pairs(IN_QUERY)]);
      if (this.dataset.autoplay) url.searchParams.set("autoplay", this.dataset.autoplay);
      if (this.hasAttribute("level")) url.searchParams.set("build", this.getAttribute("level"));
      if (this.hasAttribute("exercise")) url.searchParams.set("practice", this.getAttribute("exercise"));
      url.hash = new URLSearchParams(pairs(IN_FRAGMENT));
      return url.href;
    }

    #load() {
      const frame = document.createElement("iframe");
      frame.loading = "lazy";
      frame.title = this.title || "Ringscope: a simulated database cluster";
      frame.allow = "clipboard-write; fullscreen";
      frame.referrerPolicy = "no-referrer";
      frame.style.blockSize = `${Number(this.getAttribute("height")) || 640}px`;
      if (this.hasAttribute("sandbox")) frame.sandbox = this.getAttribute("sandbox");
      this.#frame = frame;
      const url = new URL(this.src);
      const show = () => {
        frame.src = url;
        if (this.#frame === frame) this.shadowRoot.replaceChildren(frame);
      };
      const relative = FILES.filter((name) => isRelative(name, url.searchParams.get(name) ?? ""));
      if (relative.length === 0) show();
      else Promise.all(relative.map((name) => preferHost(url.searchParams, name))).then(show);
    }

    #unload() {
      this.#frame?.remove();
      this.#frame = null;
      this.#rejectSent();
    }

    /** Rejects what was sent to a cluster that has been unloaded. Unsent messages wait for the next one. */
    #rejectSent() {
      this.#origin = null;
      for (const [id, { sent, reject }] of this.#pending) {
        if (!sent) continue;
        this.#pending.delete(id);
        reject(new Error("The cluster was reloaded before it answered."));
      }
    }

    #send() {
      for (const [id, call] of this.#pending) {
        if (call.sent) continue;
        call.sent = true;
        this.#frame.contentWindow.postMessage({ ringscope: VERSION, id, ...call.message }, this.#origin);
      }
    }

    #onMessage({ source, origin, data }) {
      if (!this.#frame || source !== this.#frame.contentWindow || data?.ringscope !== VERSION) return;
      if (data.type === "answer" || data.type === "response") return this.#settle(data);
      if (data.type === "key" && KEY_CODES.has(data.key)) return this.#press(data.key);
      if (!EVENTS.includes(data.type)) return;
      if (data.type === "ready") {
        this.#rejectSent();
        // A sandboxed iframe has the origin "null", which is not a valid target.
        this.#origin = origin === "null" ? "*" : origin;
        this.#send();
      }
      if (data.type === "resize") this.#frame.style.blockSize = `clamp(${data.least ?? data.height}px, 100svh - 1rem, ${data.height}px)`;
      this.dispatchEvent(new CustomEvent(data.type, { detail: data, bubbles: data.type !== "resize" }));
    }

    /** Repeats a key that was pressed in the iframe. If the host page uses it, it also gets the keyboard back. */
    #press(key) {
      const event = new KeyboardEvent("keydown", { key, code: key, keyCode: KEY_CODES.get(key), bubbles: true, cancelable: true });
      if (!this.dispatchEvent(event)) this.#frame?.blur();
    }

    #settle({ id, type, outcome, text, status, body }) {
      const call = this.#pending.get(id);
      if (!this.#pending.delete(id)) return;
      if (outcome === "refused") call.reject(new Error(text));
      else if (status === 0) call.reject(new Error(body));
      else call.resolve(type === "answer" ? { outcome, text } : { status, body });
    }
  }

  // The page may include this file twice.
  if (!customElements.get("ring-scope")) customElements.define("ring-scope", RingScope);
}
