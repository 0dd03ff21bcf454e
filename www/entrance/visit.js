// Decides what the bare address opens: the door at the first visit, and later the place where the reader was. It only
// changes the current entry of the browser's history, which the engine then follows: see src/ui/shell/door.rs.

/** The storage key of the end of the address at which the last visit ended. */
const LAST_PLACE = "ringscope/last";
/** Begins the fragment of the playground with the cluster of Explore. */
const EXPLORE = "#explore";

export function beginVisit() {
  // A frame, the page of a server and a packaged assignment have their own start.
  if (parent !== window || document.querySelector("meta[name=ringscope-live], #assignment")) return;
  addEventListener("pagehide", keepPlace);
  // A phone may close a hidden tab without any event.
  document.addEventListener("visibilitychange", keepPlace);
  // Other sites add these parameters to their links.
  const isBare = [...new URLSearchParams(location.search).keys()].every((name) => /^(utm_|\w+clid$)/.test(name));
  if (!isBare || location.hash || history.state !== null) return;
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const last = lastPlace();
  if (last === null) history.replaceState(true, "");
  // Reload, Back and Forward keep their own address.
  else if (/^[?#]/.test(last) && navigation?.type === "navigate") history.replaceState(null, "", last);
}

export function isAtDoor() {
  return parent === window && (history.state === true || location.hash === "#start");
}

/** Returns null if the reader has stored nothing at all, or may not. */
function lastPlace() {
  try {
    const keys = [localStorage, sessionStorage].flatMap(Object.keys);
    // An embedded lesson stores these keys, even if the reader only scrolls past it.
    return keys.some((key) => /^ringscope\/(?!course\/last|lesson\/|place\/)/.test(key)) ? (localStorage.getItem(LAST_PLACE) ?? EXPLORE) : null;
  } catch {
    return null;
  }
}

function keepPlace() {
  if (isAtDoor() || !document.documentElement.dataset.ready) return;
  try {
    localStorage.setItem(LAST_PLACE, shownPlace());
  } catch {
    // The storage is denied or full. The next visit begins like this one.
  }
}

/** Returns the open lesson, challenge, level, kind of exercise or tab. For a task from elsewhere, it is the list of bundled ones. */
function shownPlace() {
  const query = new URLSearchParams(location.search);
  const isOpen = document.querySelector("#lesson-step, .game:not(.is-map), #build-text, #panel-practice .exercise");
  const task = ["build", "challenge", "lesson", "practice"].find((name) => /^[\w-]+$/.test(query.get(name) ?? ""));
  if (isOpen && task) return `?${task}=${query.get(task)}`;
  const tab = document.querySelector(".panel[id^=panel-]:not([hidden])")?.id.replace("-", "=");
  if (tab) return location.hash.startsWith(EXPLORE) ? `${EXPLORE}&${tab}` : `#${tab}`;
  return query.has("challenge") || location.hash.includes("panel=challenges") ? "#panel=challenges" : "";
}
