// Starts the single-file version of the page. Elements of the page contain the engine and all files that the page would
// otherwise fetch. `cargo xtask dist` puts wasm-bindgen's module before this: see xtask/src/hosts/single.rs.

{
  // The essay or the manual replaces the body.
  const { body } = document;
  const textOf = (id) => body.querySelector(`[id="${id}"]`).textContent;

  /** Returns a response with the engine or one of its parts. `id`: the element that contains it. */
  const wasm = (id) => {
    const packed = Uint8Array.from(atob(textOf(id)), (character) => character.charCodeAt(0));
    const stream = new Blob([packed]).stream();
    // The quick build has gzip, which begins with the byte 0x1f, and the published one xz.
    const bytes = packed[0] === 0x1f ? stream.pipeThrough(new DecompressionStream("gzip")) : new DECODER(stream);
    return new Response(bytes, { headers: { "content-type": "application/wasm" } });
  };

  /** Returns the HTML of the elements that hold the engine, the files and this script. */
  const engineElements = () =>
    [...body.querySelectorAll(':scope > script:is([type="text/plain"], #files, [type="module"])')].map((it) => it.outerHTML).join("");

  const files = JSON.parse(textOf("files"));
  const originalFetch = window.fetch;
  window.fetch = async (wanted, ...options) => {
    const name = String(wanted).replace(/^\.\//, "");
    if (name === "ringscope.html") return new Response(files["page/before"] + engineElements() + files["page/after"]);
    if (name in files) return new Response(files[name]);
    if (/^[^/]+\.wasm$/.test(name)) return wasm(name);
    return originalFetch(wanted, ...options);
  };

  /** Returns the address in this file for one on the site, or nothing if only the site has that page. */
  const addressOf = ({ pathname, search, hash }) => {
    const chapter = /^\/manual\/(.+)\.html$/.exec(pathname)?.[1];
    const query = chapter ? `?manual=${chapter}` : { "/": search, "/essay/": "?essay" }[pathname];
    if (query !== undefined) return location.pathname + query + hash;
  };

  /** Replaces the page by another one of the site, whose links then lead into this file. */
  const showPage = (path, scripts) => {
    const page = new DOMParser().parseFromString(files[path], "text/html");
    const onSite = (element, attribute) => new URL(element.getAttribute(attribute), `file:///${path}`);
    const fileOf = (element, attribute) => files[onSite(element, attribute).pathname.slice(1)];
    const style = fileOf(page.querySelector("link[rel=stylesheet]"), "href");
    const textContent = style.replace("../figtree.woff2", `data:font/woff2;base64,${files["figtree.woff2"]}`);
    for (const outside of page.querySelectorAll("link, script, noscript, .needs-site")) outside.remove();
    for (const image of page.images) image.src = `data:image/png;base64,${fileOf(image, "src")}`;
    for (const link of page.querySelectorAll('a[href]:not([href^="#"], [href^="http"])')) {
      const address = addressOf(onSite(link, "href"));
      if (address) link.href = address;
      else link.replaceWith(...link.childNodes);
    }
    page.head.append(Object.assign(document.createElement("style"), { textContent }), document.querySelector("link[rel=icon]"));
    page.documentElement.dataset.oneFile = "";
    document.documentElement.replaceWith(page.documentElement);
    for (const name of ["essay/theme.js", ...scripts]) {
      document.head.append(Object.assign(document.createElement("script"), { textContent: files[name] }));
    }
  };

  const scrollToAnchor = () => document.getElementById(location.hash.slice(1))?.scrollIntoView();

  const showManual = async (chapter) => {
    showPage(`manual/${`manual/${chapter}.html` in files ? chapter : "index"}.html`, ["manual/manual.js"]);
    await Promise.allSettled([...document.images].map((image) => image.decode()));
    scrollToAnchor();
  };

  /** Lets the figures use the engine of this file: see www/figure/loader.js. */
  const startFigures = () => {
    const css = files[Object.keys(files).find((name) => name.startsWith("embedded-"))];
    const script = Object.assign(document.createElement("script"), { textContent: files["ring-figure.js"] });
    document.head.append(Object.assign(script, { engine: { mount: MOUNT, css } }));
    scrollToAnchor();
  };

  try {
    const query = new URLSearchParams(location.search);
    if (query.has("essay")) showPage("essay/index.html", ["essay/terms.js", "essay/results.js"]);
    await (query.has("manual") ? showManual(query.get("manual")) : START({ module_or_path: wasm("engine") }));
    if (query.has("essay")) startFigures();
  } catch (error) {
    window.cannotLoad(error);
  }
}
