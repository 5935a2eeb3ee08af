// Tests how the command line sends a file without holding it in memory.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer, type RequestListener } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { Client } from "#cli/client.ts";
import { systemClock } from "#runtime/clock.ts";

const bytes = randomBytes(3e6);

async function sendTo(t: TestContext, answer: RequestListener, name = "new.update"): Promise<unknown> {
  const folder = await mkdtemp(join(tmpdir(), "quoin-sent-"));
  const socketPath = join(folder, "socket");
  await writeFile(join(folder, "new.update"), bytes);
  const server = createServer(answer).listen(socketPath);
  t.after(async () => {
    server.close().closeAllConnections();
    await rm(folder, { recursive: true });
  });
  await once(server, "listening");
  const client = new Client({ socketPath }, "en", systemClock);
  return client.call("POST /api/v1/update", { document: { file: join(folder, name) } });
}

test("a file arrives whole, with its length", async (t) => {
  const answer = await sendTo(t, async (request, response) => {
    const isWhole = bytes.equals(await buffer(request));
    response.end(JSON.stringify({ isWhole, length: request.headers["content-length"] }));
  });
  assert.deepEqual(answer, { isWhole: true, length: "3000000" });
});

test("a box that refuses before it has read the file is heard", async (t) => {
  const problem = JSON.stringify({ code: "update-under-way", detail: "An update is under way." });
  const sent = sendTo(t, (_, response) => {
    response.writeHead(409, { "content-length": problem.length }).write(problem);
  });
  await assert.rejects(sent, { name: "ProblemAnswer", message: "An update is under way." });
});

test("a file that cannot be read is not blamed on the box", async (t) => {
  await assert.rejects(
    sendTo(t, () => undefined, "."),
    { code: "EISDIR" },
  );
});
