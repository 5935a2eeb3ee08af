// Tests which multicast DNS packets reach the library, and which never do.
import assert from "node:assert/strict";
import type { Socket } from "node:dgram";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { openLine } from "../../../../../daemon/printing/printers/discovery/browse.ts";

test("a packet is read that holds as many records as it says, and one that says more is dropped unread", async () => {
  const wire = new EventEmitter();
  const line = await openLine(wire as Socket, { bind: false });
  const heard: string[] = [];
  line.on("packet", ({ type }) => heard.push(String(type)));
  line.on("warning", () => heard.push("warning"));
  const question = Buffer.concat([
    Uint8Array.of(0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0),
    Uint8Array.of(1, 97, 0, 0, 1, 0, 1),
  ]);
  wire.emit("message", question, { address: "192.0.2.1" });
  assert.deepEqual(heard, ["query"]);
  for (const lie of [
    question.subarray(0, 11),
    Buffer.from(question).fill(0xff, 4, 6),
    Buffer.from(question).fill(1, 6, 12),
  ])
    wire.emit("message", lie, { address: "192.0.2.1" });
  assert.deepEqual(heard, ["query"]);
});
