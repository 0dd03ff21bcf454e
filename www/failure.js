// Shows why the engine could not be loaded. This is a classic script, because some hosts block module scripts.

{
  const SINGLE_FILE = "ringscope.html";
  // The messages in the page's language, from www/language.js. English ones are below.
  const translated = document.documentElement.loadingWords ?? {};
  const isSingleFile = () => "oneFile" in document.documentElement.dataset;

  // For each browser of www/browsers.json, a feature that is new in its oldest version: Chrome and Edge, Firefox, Safari.
  const NEWEST = ["(width: round(1px, 1px))", "selector(:has(a))", "(transition-timing-function: linear(0, 1))"];
  const isTooOld = !NEWEST.every((feature) => CSS.supports(feature));
  // The build replaces this name: see xtask/src/oldest_browsers.rs.
  const names = OLDEST_BROWSERS;
  const last = names.pop();
  const browsers = `${names.join(", ")} ${translated.or ?? "or"} ${last}`;
  const tooOld = (translated.tooOld ?? "This browser is too old for Ringscope, which needs at least {browsers}.").replace("{browsers}", browsers);

  // The engine may start all the same, with a wrong layout. So the notice is outside of what the engine replaces.
  if (isTooOld) {
    addEventListener("DOMContentLoaded", () => {
      const notice = Object.assign(document.createElement("p"), { className: "too-old", textContent: tooOld });
      notice.setAttribute("role", "alert");
      document.body.prepend(notice);
    });
  }

  /** Shows an error message. `linksToSingleFile`: also links to the single-file version, which would work here. */
  const show = (message, linksToSingleFile) => {
    const words = document.getElementById("loading-words");
    if (!words) return;
    words.textContent = message;
    words.setAttribute("role", "alert");
    if (linksToSingleFile) {
      const link = document.createElement("a");
      link.href = SINGLE_FILE + location.search + location.hash;
      link.textContent = translated.oneFile ?? "Open the single-file version";
      words.append(" ", link);
    }
    document.getElementById("loading-bar")?.remove();
    document.documentElement.dataset.failed = "true";
  };

  /** Called when the engine could not start, with the error if there is one. */
  window.cannotLoad = (error) => {
    const text = String(error ?? "");
    if (typeof WebAssembly !== "object") {
      show(translated.noWasm ?? "This browser cannot run WebAssembly, or it is turned off. Use a current version of Chrome, Edge, Firefox or Safari.");
    } else if (/content security policy|unsafe-eval/i.test(text)) {
      show(translated.forbidden ?? "This site's content security policy blocks WebAssembly. The site's administrator must add 'wasm-unsafe-eval' to script-src.");
    } else if (isTooOld) {
      show(tooOld);
    } else if (location.protocol === "file:" && !isSingleFile()) {
      show(translated.fromFile ?? "Browsers do not let a page that was opened as a file load other files.", true);
    } else if (self.origin === "null" && !isSingleFile()) {
      show(
        translated.sandboxed ??
          "This page is in a sandboxed frame, and its server does not allow such frames to load the simulator " +
            "(it does not send the header Access-Control-Allow-Origin).",
        true,
      );
    } else {
      show(`${translated.failed ?? "The simulator could not be loaded. Check your connection and reload the page."} ${text}`);
    }
  };

  // If a script cannot be fetched, the error event reaches only its element and does not bubble, hence `true`.
  const onError = ({ target }) => target.type === "module" && window.cannotLoad();
  addEventListener("error", onError, true);
}
