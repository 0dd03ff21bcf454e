// Shows the door while the engine loads, and plays its first write from recorded messages and pictures. Then the engine
// continues from the same virtual time. See crates/page/src/shell/door.rs.

(() => {
  const root = document.documentElement;
  // As in www/style/door.css.
  const layout = matchMedia("(max-width: 760px)").matches ? "narrow" : "wide";
  const picture = document.getElementById(`opening-${layout}-${root.lang}`);
  // www/entrance sets the attribute if the address opens the door.
  if (!("opening" in root.dataset) || !picture) return;
  const app = document.getElementById("app");
  const { per_second, instants, messages } = data("opening-messages");
  const motion = { reduce: { matches: true }, full: { matches: false } }[root.dataset.motion] ??
    matchMedia("(prefers-reduced-motion: reduce)");
  // As in src/ui/driver: the longest frame, and how long each step stays on screen under reduced motion.
  const [LONGEST_FRAME_MS, STEP_MS] = [60, 700];

  const progress = Object.assign(document.createElement("div"), { className: "entrance-progress" });
  progress.append(...app.querySelectorAll("#loading-words, #loading-bar"));
  app.replaceChildren(picture.content);
  app.querySelector("main").append(progress);
  if ("oneFile" in root.dataset) document.getElementById("door-read").href = "?essay";
  const ring = app.querySelector(".ring");
  ring.insertAdjacentHTML("beforeend", '<svg class="ring-layer opening-air" aria-hidden="true"></svg>');
  const air = ring.lastElementChild;
  air.setAttribute("viewBox", ring.firstElementChild.getAttribute("viewBox"));

  const end = instants.at(-1);
  // Virtual time in microseconds.
  let [us] = instants;
  // The time of the last frame, and under reduced motion how long the current step has been shown.
  let [last, shownMs] = [null, 0];
  const pending = data(`${picture.id}-changes`);
  // The buttons that were clicked, and the control that has the focus. The engine's own controls have the same ids.
  const clicked = new Set();
  let focused;

  for (const control of app.querySelectorAll("a, button")) {
    control.onfocus = () => (focused = control);
    control.onclick = () => {
      control.classList.add("is-awaited");
      // A link has changed the address, which the engine will open.
      if (!control.href) clicked.add(control);
    };
    // If the engine replaces a control while it is pressed, the browser sends no click.
    const release = ({ target, button }) => control.isConnected || button > 0 || target.closest(`#${control.id}`)?.click();
    control.onmousedown = () => addEventListener("mouseup", release, { once: true });
  }
  new MutationObserver((_, observer) => {
    observer.disconnect();
    setTimeout(handOver);
  }).observe(root, { attributeFilter: ["data-ready"] });
  show();
  requestAnimationFrame(frame);

  function handOver() {
    delete root.dataset.opening;
    for (const animation of document.querySelector(".door")?.getAnimations({ subtree: true }) ?? []) animation.finish();
    document.getElementById(focused?.id)?.focus();
    for (const { id } of clicked) document.getElementById(id)?.click();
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
    if (us < end) requestAnimationFrame(frame);
  }

  function show() {
    while (pending.length > 0 && pending[0].at <= us) pending.shift().parts.forEach(change);
    air.innerHTML = messages.filter(({ sent, arrives }) => sent <= us && us < arrives).map(messageSvg).join("");
    applyStyles();
    root.dataset.opening = Math.floor(us);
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

  // Returns a message's way, its trail and its label at the current time: see tests/native/opening.rs.
  function messageSvg({ sent, arrives, colour, label, [layout]: [first, last, start, control, end] }) {
    const share = (us - sent) / (arrives - sent);
    const t = first + (last - first) * (motion.matches ? (Math.min(Math.floor(share * 3), 2) + 0.5) / 3 : share);
    const toward = (from, to) => from.map((value, axis) => value + (to[axis] - value) * t);
    const bend = toward(start, control);
    const at = toward(bend, toward(control, end));
    // As `Sprite::trail` in crates/page/src/ring/sprites.rs.
    const [x, y] = [at[0] - bend[0], at[1] - bend[1]];
    const beside = (point, far) => [point[0] + (y * far) / Math.hypot(x, y), point[1] - (x * far) / Math.hypot(x, y)];
    const trail = `M${start}Q${beside(bend, 0.8)} ${beside(at, 2.5)}L${beside(at, -2.5)}Q${beside(bend, -0.8)} ${start}`;
    return `<path d="M${start}Q${control} ${end}" fill="none" stroke="var(--edge)" stroke-width="1.3" stroke-dasharray=".5 4" stroke-linecap="round"/>
      <path d="${trail}" fill="var(--${colour})" fill-opacity=".55"/><g transform="translate(${at})">${label}</g>`;
  }
})();
