// The image of the Dockerfile, built and run as docs/command-line.md says. Needs a Docker engine.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import test from "node:test";
import { DynamoDBClient, ListTablesCommand } from "@aws-sdk/client-dynamodb";
import { run, settings } from "../clients/server.mjs";

const NAME = `ringscope-test-${process.pid}`;
const ROOT = new URL("../..", import.meta.url);

const docker = (...options) =>
  execFileSync("docker", options, { cwd: ROOT, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] }).trim();

test("the image serves DynamoDB's API and the page at a published port, not as root", async (context) => {
  docker("build", "--tag", NAME, ".");
  context.after(() => {
    docker("rm", "--force", NAME);
    docker("rmi", NAME);
  });
  assert.match(docker("image", "inspect", "--format", "{{.Config.User}}", NAME), /^[1-9]/);

  // In the foreground, to wait until it listens. The port on this machine is any free one.
  const server = await run("docker", ["run", "--name", NAME, "--publish", "127.0.0.1::8000", NAME, "--nodes", "3"]);
  const endpoint = `http://${docker("port", NAME, "8000")}`;
  docker("exec", NAME, "ringscope", "tell", "table Notes id", "crash B");
  const { TableNames } = await new DynamoDBClient(settings(endpoint)).send(new ListTablesCommand());
  assert.deepEqual(TableNames, ["Notes"]);
  assert.match(await (await fetch(`${endpoint}/ringscope/`)).text(), /<meta name="ringscope-live"/);
  for (const file of ["judge/worker.js", "sdk/code.js"]) {
    assert.equal((await fetch(`${endpoint}/ringscope/${file}`)).status, 200, `Build and Code need ${file}`);
  }
  // `docker run` passes the signal on, and returns the container's exit code.
  assert.equal(await server.end(), 0);
});
