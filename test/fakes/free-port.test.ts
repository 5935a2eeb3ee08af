// Tests that `freePort` skips ports that are in use or were already handed out.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { test } from "node:test";
import type { Random } from "#runtime/random.ts";
import { freePort } from "./free-port.ts";

/** Returns a random source that picks this port and then the following ones. */
function drawingFrom(port: number): Random {
  let drawn = port - 10_000;
  return { bytes: () => Uint8Array.of(drawn >> 8, drawn++ & 255) };
}

test("freePort picks another port if its first choice is in use", async (t) => {
  const taken = (await freePort(drawingFrom(14_000))) + 1;
  const server = createServer().listen(taken, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening").catch((error: NodeJS.ErrnoException) =>
    assert.equal(error.code, "EADDRINUSE"),
  );
  assert.ok((await freePort(drawingFrom(taken))) > taken);
});

test("freePort never returns the same port twice, even while it is unused", async () => {
  const given = await freePort(drawingFrom(15_000));
  assert.ok((await freePort(drawingFrom(given))) > given);
});
