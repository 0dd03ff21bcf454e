// The judge in Node, for crates/cli/src/attack. It reads three lines: judge.wasm and quickjs.wasm in base64, and a job.
// It writes a line for each report.

/// <reference types="node" />

import { Buffer } from "node:buffer";
import { writeSync } from "node:fs";
import { stdin, stdout } from "node:process";
import { text } from "node:stream/consumers";
import { errorReport, openJudge } from "./judge.js";

/** @param {string} json */
function report(json) {
  // Progress must leave while the thread is busy, and throws once the program has ended. A verdict may not fit into the pipe.
  if (json.startsWith('{"Progress"')) writeSync(1, `${json}\n`);
  else stdout.write(`${json}\n`);
}

async function main() {
  const [judge, quickJs, job] = (await text(stdin)).split("\n");
  const work = await openJudge([judge, quickJs].map((file) => Buffer.from(file, "base64")));
  work(job, report);
}

main().catch((error) => report(errorReport(error)));
