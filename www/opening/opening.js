// Plays the opening animation while the engine loads: the first write of the default cluster, from recorded messages
// and pictures. Then the engine continues from the same virtual time. See crates/page/src/session/opening.rs.

(() => {
  const root = document.documentElement;
  // The recorded pictures contain English texts, so other languages have no animation.
  if (root.lang !== "en") return;
  const app = document.getElementById("app");
  const parameters = new URLSearchParams(location.search);
  // Only the default run is recorded. For any other one, the page shows that it is loading.
  const isOtherCluster = ["nodes", "n", "r", "w", "seed", "scenario", "lesson", "challenge"].some((name) => parameters.has(name));
  const followsServer = document.querySelector("meta[name=ringscope-live]");
  if (isOtherCluster || followsServer || /[#&]run=/.test(location.hash) || hasSavedWork()) {
    document.getElementById("loading-words").textContent = "Loading the simulation…";
    return;
  }
  const { per_second, instants, messages } = data("opening-messages");
  const layout = matchMedia("(min-width: 1200px), (min-width: 761px) and (orientation: portrait)").matches ? "wide" : "narrow";
  const changes = data(`opening-changes-${layout}`);
  const motion = { reduce: { matches: true }, full: { matches: false } }[parameters.get("motion")] ??
    matchMedia("(prefers-reduced-motion: reduce)");
  // As in src/ui/driver: the longest frame, and how long each step stays on screen under reduced motion.
  const [LONGEST_FRAME_MS, STEP_MS] = [60, 700];

  app.replaceChildren(document.getElementById(`opening-${layout}`).content);
  const ring = app.querySelector(".ring");
  ring.insertAdjacentHTML("beforeend", '<svg class="ring-layer opening-air" aria-hidden="true"></svg>');
  const air = ring.lastElementChild;
  air.setAttribute("viewBox", ring.firstElementChild.getAttribute("viewBox"));
  // Until the engine has loaded, the playback row shows the progress instead of its controls.
  app.querySelector(".playback").innerHTML = `
    <button id="opening-play" class="round play"></button>
    <span id="loading-words" role="status">Loading the simulation. Meanwhile, watch the first write.</span>
    <progress id="loading-bar" max="1" aria-label="Loading the simulation" data-style="flex:1"></progress>`;
  for (const name of ["embed", "projector"].filter((name) => parameters.get(name) === "true")) {
    root.toggleAttribute(`data-${name}`, true);
    // Hidden, not removed: the recorded changes find elements by their child numbers.
    app.querySelector(".head").hidden = true;
  }
  const button = document.getElementById("opening-play");

  const end = instants.at(-1);
  const began = performance.now();
  // Virtual time in microseconds.
  let us = 0;
  let playing = parameters.get("autoplay") !== "false";
  // The pending frame, the time of the last one, and under reduced motion how long the current step has been shown.
  let [next, last, shownMs] = [0, null, 0];
  // Where the ring is on the page.
  let place = null;
  let pending = changes;
  // In a frame, the animation plays only while it is visible.
  let isVisible = parent === window;
  if (!isVisible) {
    new IntersectionObserver((entries) => {
      isVisible = entries.at(-1).isIntersecting;
      cancelAnimationFrame(next);
      last = null;
      if (playing) requestFrame();
    }).observe(root);
  }

  button.onclick = () => {
    playing = !playing;
    label();
    root.toggleAttribute("data-opening-paused", !playing);
    if (playing) requestFrame();
    else cancelAnimationFrame(next);
    last = null;
  };
  new MutationObserver((_, observer) => {
    if (ring.isConnected) return;
    observer.disconnect();
    requestAnimationFrame(continueSmoothly);
  }).observe(app, { childList: true });
  label();
  show();
  root.toggleAttribute("data-opening-paused", !playing);
  if (playing) requestFrame();

  function requestFrame() {
    if (isVisible) next = requestAnimationFrame(frame);
  }

  function label() {
    const path = playing ? "M6 4.5h3v11H6zM11 4.5h3v11h-3z" : "M6.5 4l9 6-9 6z";
    button.innerHTML = `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="${path}"/></svg>`;
    button.setAttribute("aria-label", playing ? "Pause" : "Play");
  }

  // Whether the tab was reloaded, so that the page will restore its work: see src/ui/share/tab_work.rs.
  function hasSavedWork() {
    try {
      return parent === window && sessionStorage.getItem(`ringscope/tab${location.pathname}${location.search}`) !== null;
    } catch {
      return false;
    }
  }

  function data(id) {
    return JSON.parse(document.getElementById(id).textContent);
  }

  function frame(now) {
    if (!ring.isConnected) return;
    const elapsed = Math.min(now - (last ?? now), LONGEST_FRAME_MS);
    last = now;
    if (!motion.matches) {
      us = Math.min(end, us + (elapsed * per_second) / 1000);
    } else if ((shownMs += elapsed) >= STEP_MS) {
      shownMs = 0;
      us = instants.find((instant) => instant > us) ?? end;
    }
    show();
    if (us < end) requestFrame();
  }

  function show() {
    while (pending.length > 0 && pending[0].at <= us) {
      pending[0].parts.forEach(change);
      pending = pending.slice(1);
    }
    air.innerHTML = messages.filter(({ sent, arrives }) => sent <= us && us < arrives).map(messageSvg).join("");
    applyStyles();
    root.dataset.opening = Math.floor(us);
    const { left, top, width } = ring.getBoundingClientRect();
    place = { left: left + scrollX, top: top + scrollY, width };
    // The animation has ended, and the engine has not loaded yet or cannot run: nothing is left to play or pause.
    button.hidden = us >= end;
  }

  // A strict content security policy ignores style attributes in HTML, so the pictures have `data-style` instead.
  function applyStyles() {
    for (const element of app.querySelectorAll("[data-style]")) {
      element.style.cssText = element.dataset.style;
      delete element.dataset.style;
    }
  }

  // Replaces a node of the page. `path` has the child number at each level on the way to it.
  function change([path, html]) {
    const parent = path.slice(0, -1).reduce((node, at) => node.childNodes[at], app);
    const old = parent.childNodes[path.at(-1)];
    if (old?.nodeType === Node.ELEMENT_NODE) old.outerHTML = html;
    else if (old) old.nodeValue = html;
    else parent.insertAdjacentHTML("beforeend", html);
  }

  // Returns a message's arrow, and its label at the current time: see tests/native/opening.rs.
  function messageSvg({ sent, arrives, label, [layout]: [first, last, start, control, end, left, right] }) {
    const share = (us - sent) / (arrives - sent);
    const t = first + (last - first) * (motion.matches ? (Math.min(Math.floor(share * 3), 2) + 0.5) / 3 : share);
    const at = [0, 1].map((axis) => (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * control[axis] + t ** 2 * end[axis]);
    return `<path d="M${start}Q${control} ${end}M${left}L${end}L${right}" fill="none" stroke="var(--edge)" stroke-width="1.2"/>
      <g transform="translate(${at})">${label}</g>`;
  }

  // The engine has replaced the page. Continues running animations at the same point, and moves the ring smoothly if its
  // place on the page has changed.
  function continueSmoothly() {
    const picture = document.querySelector(".ring");
    if (!picture) return;
    for (const animation of picture.getAnimations({ subtree: true })) {
      animation.currentTime = performance.now() - began;
    }
    const { left, top, width } = picture.getBoundingClientRect();
    const [x, y] = [place.left - left - scrollX, place.top - top - scrollY];
    if (motion.matches || Math.hypot(x, y, width - place.width) < 1) return;
    const from = `translate(${x}px, ${y}px) scale(${place.width / width})`;
    picture.animate(
      [{ transform: from, transformOrigin: "0 0" }, { transform: "none", transformOrigin: "0 0" }],
      { duration: 300, easing: "ease-out" },
    );
  }
})();
