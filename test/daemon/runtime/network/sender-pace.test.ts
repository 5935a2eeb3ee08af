// Tests that a sender who sends next to nothing is dropped, and that a slow connection is not.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { createLog } from "#runtime/logs/log.ts";
import { startSmtpListener } from "#runtime/mail/received/smtp-listener.ts";
import { SenderPace } from "#runtime/network/sender-pace.ts";
import { ManualClock } from "#test/fakes/clock.ts";

/** Sends ten megabytes at once and then a thousand chunks, which the box is slow to store. Counts those taken. */
function countChunksTaken(bytes: number, everyMs: number): number {
  const clock = new ManualClock();
  let isDropped = false;
  const pace = new SenderPace(clock, { idleMs: 30_000, minBytesPerSecond: 512, maxLagMs: 60_000 }, () => {
    isDropped = true;
  });
  pace.stop(10_000_000);
  for (let n = 0; n < 1000; n++) {
    pace.wait();
    clock.advance(everyMs);
    if (isDropped) return n;
    pace.stop(bytes);
    clock.advance(90_000);
  }
  return 1000;
}

test("a trickle is dropped after a minute despite a fast start, and a slow connection never", () => {
  assert.equal(countChunksTaken(1, 5_000), 12);
  assert.equal(countChunksTaken(1_000_000, 31_000), 0);
  assert.equal(countChunksTaken(15_000, 25_000), 1000);
});

test("one address gets half of the SMTP connections, and loses them if it sends no mail", async (t) => {
  const clock = new ManualClock();
  const log = createLog({ level: "error", sink: { write: () => undefined } });
  const listener = await startSmtpListener(
    { host: "127.0.0.1", port: 0 },
    { address: () => undefined, take: async () => "done", admits: () => true, clock, log },
  );
  t.after(() => listener.close());
  const sockets = Array.from({ length: 11 }, () => connect(listener.port, "127.0.0.1"));
  const closed = sockets.map((socket) => once(socket, "close"));
  const greetings = await Promise.all(
    sockets.map(async (socket) => String(await once(socket, "data")).slice(0, 3)),
  );
  assert.deepEqual(greetings.sort(), [...Array(10).fill("220"), "421"]);
  clock.advance(120_000);
  await Promise.all(closed);
});
