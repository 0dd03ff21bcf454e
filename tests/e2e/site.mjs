// A lecturer's own site: a temporary folder behind a server, with the built page at ringscope/.

import { mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { fromXtask } from "./support.mjs";

const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml" };

/** `headers` are added to each response. `site.bytes` counts their bodies, which are compressed. `copies` are further folders with the page. */
export async function startSite(headers = {}, copies = []) {
  const folder = await mkdtemp(join(tmpdir(), "ringscope-site-"));
  for (const name of ["ringscope", ...copies]) await symlink(fromXtask("RINGSCOPE_DIST"), join(folder, name));
  await symlink(fileURLToPath(new URL("../../node_modules", import.meta.url)), join(folder, "npm"));
  await writeFile(join(folder, "favicon.ico"), "");
  const server = createServer(async (request, response) => {
    const path = new URL(request.url, site.url).pathname.replace(/\/$/, "/index.html");
    const file = await readFile(join(folder, path)).catch(() => null);
    if (!file) return response.writeHead(404).end();
    const [body, type] = [gzipSync(file), TYPES[extname(path)] ?? "text/plain"];
    site.bytes += body.length;
    response.writeHead(200, { "content-type": `${type}; charset=utf-8`, "content-encoding": "gzip", ...headers }).end(body);
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  const site = {
    url: `http://127.0.0.1:${server.address().port}/`,
    bytes: 0,
    path: (name) => join(folder, name),
    /** Adds a file, and returns its address. */
    add: (name, text) => writeFile(site.path(name), text).then(() => site.url + name),
    close: () => server.close() && rm(folder, { recursive: true }),
  };
  return site;
}
