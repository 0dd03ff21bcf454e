// Drives WebKit by plain WebDriver: the system's WebKitGTK, which Playwright cannot drive. It has no headless mode, so
// it runs on a virtual display.
//
// `cargo xtask` sets the paths of the programs: WEBKIT_DRIVER (WebKitWebDriver) and XVFB_RUN.

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { PATIENCE, WIDE, fromXtask } from "./support.mjs";

/** Before 2.54, a signal of WebKitGTK itself can overwrite the locals of code from its baseline compiler. */
function damagesHeap() {
  const { stdout } = spawnSync("dpkg-query", ["--show", "--showformat=${Version}", "webkit2gtk-driver"], { encoding: "utf8" });
  // An unknown version may be affected.
  return !(Number(/^2\.(\d+)/.exec(stdout)?.[1]) >= 54);
}

/** Launches WebKit with a fresh, empty profile and one window. */
export async function launchWebKit() {
  const port = await freePort();
  const screen = `--server-args=-screen 0 ${WIDE.width}x${WIDE.height + 100}x24`;
  // In a process group of its own, so that display, driver and browser can be ended together.
  const driver = spawn(fromXtask("XVFB_RUN"), ["--auto-servernum", screen, fromXtask("WEBKIT_DRIVER"), `--port=${port}`], {
    detached: true,
    stdio: "ignore",
    env: { ...process.env, WEBKIT_DISABLE_COMPOSITING_MODE: "1", ...(damagesHeap() && { JSC_useBBQJIT: "0" }) },
  });
  await once(driver, "spawn");
  const end = () => driver.exitCode === null && process.kill(-driver.pid);
  process.once("exit", end);

  const send = async (method, path, body) => {
    const request = { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(PATIENCE) };
    const response = await fetch(`http://127.0.0.1:${port}${path}`, request);
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  await poll("the driver", () => {
    if (driver.exitCode !== null) throw new Error(`the driver has ended with status ${driver.exitCode}`);
    return send("GET", "/status").catch(() => false);
  });
  const { sessionId } = await send("POST", "/session", { capabilities: {} });
  const post = (path, body = {}) => send("POST", `/session/${sessionId}${path}`, body);
  await post("/timeouts", { implicit: PATIENCE / 2, script: PATIENCE });
  await post("/window/rect", WIDE);

  const evaluate = (run, ...args) => post("/execute/sync", { script: `return (${run})(...arguments)`, args });
  return {
    goto: (url) => post("/url", { url }),
    /** Runs a function in the page, and returns its result. */
    evaluate,
    /** Runs a function in the page until its result is true, and returns that. */
    waitFor: (run, ...args) =>
      poll(`${run} ${args}`, () => evaluate(run, ...args)).catch(async (cause) => {
        throw new Error(`${cause.message}\nThe page says: ${await evaluate(() => document.body.innerText)}`, { cause });
      }),
    async click(selector) {
      const [id] = Object.values(await post("/element", { using: "css selector", value: selector }));
      await post(`/element/${id}/click`);
    },
    async close() {
      await send("DELETE", `/session/${sessionId}`).catch(() => {});
      process.off("exit", end);
      end();
    },
  };
}

async function poll(what, check) {
  for (const began = Date.now(); Date.now() - began < PATIENCE; await sleep(100)) {
    const result = await check();
    if (result) return result;
  }
  throw new Error(`waited in vain for ${what}`);
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await new Promise((closed) => server.close(closed));
  return port;
}
