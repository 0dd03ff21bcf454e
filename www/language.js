// Chooses the language of the page: that of ?lang=…, else the reader's earlier choice, else the first available one
// of the browser's languages.
//
// This runs before the first paint, so that the page never shows two languages at once. It contains the texts that
// are shown until the engine has loaded, and starts to fetch the catalogue with all others. English needs neither.
// crates/page/src/text/language.rs lists the same languages.
{
  const WORDS = {
    de: {
      title: "Ringscope: ein interaktiver Simulator für eine Datenbank nach Art von Dynamo",
      about:
        "Ein interaktiver Simulator für eine Datenbank nach Art von Dynamo: Consistent Hashing, Replikation, Quoren und Ausfälle, Nachricht für Nachricht. Alles läuft im Browser.",
      loading: "Die Simulation wird geladen …",
      bar: "Wird geladen",
      noWasm:
        "Dieser Browser kann kein WebAssembly ausführen, oder es ist ausgeschaltet. Eine aktuelle Version von Chrome, Edge, Firefox oder Safari verwenden.",
      forbidden:
        "Die Content Security Policy dieser Website verhindert WebAssembly. Wer die Website betreibt, muss 'wasm-unsafe-eval' in script-src ergänzen.",
      failed: "Der Simulator konnte nicht geladen werden. Verbindung prüfen und die Seite neu laden.",
      tooOld: "Dieser Browser ist zu alt für Ringscope. Nötig ist mindestens {browsers}.",
      or: "oder",
      fromFile: "Browser lassen eine Seite, die als Datei geöffnet wurde, keine anderen Dateien laden.",
      sandboxed:
        "Diese Seite steht in einem Sandbox-Frame, und ihr Server lässt solche Frames den Simulator nicht laden (er sendet den Header Access-Control-Allow-Origin nicht).",
      oneFile: "Version in einer einzigen Datei öffnen",
      script: "Skript",
      aboutScript: "Diese Befehle werden gleich ausgeführt.",
      run: "Geteilte Simulation",
      opening: "{name} wird geladen …",
      openingRun: "Die Simulation aus dem Link wird geöffnet.",
      lessons: "Lektionen",
      course: "Kurs",
    },
  };
  const root = document.documentElement;
  const stored = () => {
    try {
      return localStorage.getItem("ringscope/language");
    } catch {
      // In a sandboxed frame, reading `localStorage` throws.
      return null;
    }
  };
  const codes = ["en", "ar-XB", ...Object.keys(WORDS)];
  const preferred = (navigator.languages ?? []).map((language) => language.split("-")[0]);
  const wanted = [new URLSearchParams(location.search).get("lang"), stored(), ...preferred];
  const code = wanted.find((code) => codes.includes(code)) ?? "en";
  if (code !== "en") {
    root.lang = code;
    if (code === "ar-XB") root.dir = "rtl";
    const preload = Object.assign(document.createElement("link"), {
      rel: "preload",
      as: "fetch",
      crossOrigin: "anonymous",
      href: `text/${code === "ar-XB" ? "de" : code}.txt`,
    });
    // The single-file version contains the catalogue.
    if (!("oneFile" in root.dataset)) document.head.append(preload);
    // For www/failure.js and www/entrance, which have the English texts.
    root.loadingWords = WORDS[code];
    new MutationObserver((_, observer) => {
      const main = document.querySelector("main.loading");
      if (!main?.querySelector("progress")) return;
      observer.disconnect();
      const [about, loading] = main.querySelectorAll("p");
      const words = WORDS[code] ?? {
        title: document.title,
        about: `⟦${about.textContent.trim()}⟧`,
        loading: `⟦${loading.textContent}⟧`,
        bar: "⟦Loading⟧",
      };
      document.title = words.title;
      about.textContent = words.about;
      loading.textContent = words.loading;
      main.querySelector("progress").setAttribute("aria-label", words.bar);
    }).observe(root, { childList: true, subtree: true });
  }
}
