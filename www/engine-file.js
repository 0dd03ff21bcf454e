// Fetches the engine's main file, for the page and for figures. The build replaces its names: xtask/src/page/assets.rs.
//
// Many hosts do not compress wasm, so the published build has compressed copies. They are in xz, which is about a seventh
// smaller than gzip, the best format that Chromium decompresses for a script.

/** @typedef {typeof import("xz-decompress")} Bindings The engine's module, which has the decoder in the published build. */

/**
 * Returns a response that a browser can compile while it arrives.
 * @param {Bindings | Promise<Bindings>} bindings
 * @param {string | URL} folder
 * @param {(bytes: number) => void} [onProgress] gets the number of bytes received so far
 */
export async function fetchMainFile(bindings, folder, onProgress) {
  let address = new URL("./engine.wasm.xz", folder);
  let response = await fetch(address);
  if (!response.ok) {
    // Some hosts serve only the types of files that they know.
    address = new URL("./engine.wasm", folder);
    response = await fetch(address);
  }
  if (!response.ok || !response.body) throw new Error(`${address}: HTTP status ${response.status}`);
  let received = 0;
  const count = new TransformStream({
    transform(piece, rest) {
      onProgress?.((received += piece.byteLength));
      rest.enqueue(piece);
    },
  });
  const bytes = response.body.pipeThrough(count);
  const wasm = address.pathname.endsWith(".xz") ? new (await bindings).XzReadableStream(bytes) : bytes;
  return new Response(wasm, { headers: { "content-type": "application/wasm" } });
}
