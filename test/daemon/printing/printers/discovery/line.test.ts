// Tests which multicast DNS packets are passed to the library, and which are dropped first.
import assert from "node:assert/strict";
import type { Socket } from "node:dgram";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { openMulticastDns } from "#printing/printers/discovery/browse.ts";

test("an mDNS packet that claims more records than it holds is dropped", async () => {
  const wire = new EventEmitter();
  const line = await openMulticastDns(wire as Socket, { bind: false });
  const packetTypes: string[] = [];
  line.on("packet", ({ type }) => packetTypes.push(String(type)));
  line.on("warning", () => packetTypes.push("warning"));
  const question = Buffer.concat([
    Uint8Array.of(0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0),
    Uint8Array.of(1, 97, 0, 0, 1, 0, 1),
  ]);
  wire.emit("message", question, { address: "192.0.2.1" });
  assert.deepEqual(packetTypes, ["query"]);
  for (const lie of [
    question.subarray(0, 11),
    Buffer.from(question).fill(0xff, 4, 6),
    Buffer.from(question).fill(1, 6, 12),
  ])
    wire.emit("message", lie, { address: "192.0.2.1" });
  assert.deepEqual(packetTypes, ["query"]);
});
