// Tests that a refused command is recorded once, with the request that caused it if there is one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { recordRefusedCommand, WatchedRequest } from "#access/refusal-events.ts";
import type { SecurityEvent } from "#runtime/logs/security-events.ts";

const command = { name: "close-user", by: { kind: "operator", name: "otto" } } as const;
const reason = "account-authorization-failed";

test("several permission denials during one request log one security event, and a denial after the response logs another", async () => {
  const events: SecurityEvent[] = [];
  const record = (event: SecurityEvent): void => void events.push(event);
  const answered = Promise.withResolvers<void>();
  const request = new WatchedRequest(record, { way: "web", address: "192.0.2.7" });
  const { later } = await request.serve(async () => {
    for (const code of [reason, "no-such-thing", reason] as const)
      recordRefusedCommand(record, command, code);
    return { later: answered.promise.then(() => recordRefusedCommand(record, command, reason)) };
  });
  answered.resolve();
  await later;
  assert.deepEqual(events, [
    { kind: "right-refused", way: "web", address: "192.0.2.7", reason },
    { kind: "right-refused", way: "box", by: "otto", place: undefined, what: "close-user", reason },
  ]);
});
