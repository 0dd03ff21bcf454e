// Applies the theme and the motion setting before the first paint, so that the page does not flash.
//
// `?theme=light|dark`, `?motion=reduce|full` and the reader's stored theme override the system's preferences. The style
// sheets only have media queries for these preferences, so this script rewrites the queries: to "all" if their rules are
// to apply always, or to "not all" if never.

import {} from "./style-attributes.js";

{
  const parameters = new URLSearchParams(location.search);
  const motion = parameters.get("motion");
  const [DARK, REDUCED_MOTION] = ["prefers-color-scheme: dark", "prefers-reduced-motion: reduce"];
  // The original query of each media rule.
  const originals = new Map();

  const stored = (name) => {
    try {
      return localStorage.getItem(`ringscope/${name}`);
    } catch {
      // Without storage, as in a sandboxed frame, only the address can choose a theme.
      return null;
    }
  };
  const overrides = () => {
    const theme = parameters.get("theme") ?? stored("theme");
    return [
      [DARK, { light: "not all", dark: "all" }[theme]],
      [REDUCED_MOTION, { full: "not all", reduce: "all" }[motion]],
    ];
  };
  const rewrite = (sheet) => {
    const all = overrides();
    for (const { media } of sheet.cssRules) {
      if (!media) continue;
      if (!originals.has(media)) originals.set(media, media.mediaText);
      const override = all.find(([query]) => originals.get(media).includes(query));
      if (override) media.mediaText = override[1] ?? originals.get(media);
    }
  };
  // In a frame without an origin, scripts cannot read the rules of a style sheet unless it was requested with CORS and
  // the host allows that. So the sheet is replaced by a copy that is requested in this way.
  const replaceAndRewrite = ({ ownerNode: link }) => {
    const readable = link.cloneNode();
    readable.crossOrigin = "anonymous";
    readable.onload = () => {
      rewrite(readable.sheet);
      link.remove();
    };
    readable.onerror = () => readable.remove();
    link.after(readable);
  };
  const apply = () => {
    for (const sheet of document.styleSheets) {
      try {
        rewrite(sheet);
      } catch {
        replaceAndRewrite(sheet);
      }
    }
  };
  if (overrides().some(([, query]) => query)) apply();
  // The reader has chosen another theme. A resize event makes the page repaint its canvases.
  addEventListener("theme", () => {
    apply();
    dispatchEvent(new Event("resize"));
  });
  document.documentElement.toggleAttribute("data-keys-off", stored("keys") === "off");
  // The engine, which paints the canvases, reads the motion setting from this attribute.
  if (motion === "reduce" || motion === "full") document.documentElement.dataset.motion = motion;
}
