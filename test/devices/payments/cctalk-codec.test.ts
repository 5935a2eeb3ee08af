// Tests the ccTalk codec against frames from a manual, and event handling with a counter that wraps, stalls
// and resets.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  decodeFrame,
  decodeLittleEndian,
  encodeFrame,
  eventsSince,
  type MoneyEvent,
  parseEventReply,
  parseMoneyName,
} from "#devices/payments/cctalk/codec.ts";

const bytes = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex.replaceAll(" ", ""), "hex"));
const text = (value: string): Uint8Array => Uint8Array.from(Buffer.from(value));

test("ccTalk frames match the examples in the Azkoyen X6 manual", () => {
  assert.deepEqual(
    encodeFrame({ to: 2, header: 229, data: new Uint8Array() }, "sum"),
    bytes("02 00 01 E5 18"),
  );
  const answer = decodeFrame(bytes("01 0B 02 00 06 06 04 00 14 00 17 06 04 0D 02 9E"), "sum");
  assert.ok(answer !== undefined && answer !== "damaged");
  assert.deepEqual(
    [
      answer.to,
      answer.header,
      parseEventReply(answer.data)?.counter,
      parseEventReply(answer.data)?.events.slice(0, 2),
    ],
    [
      1,
      0,
      6,
      [
        [6, 4],
        [0, 20],
      ],
    ],
  );
});

test("a ccTalk frame with a CRC round-trips, and is refused if any byte changes", () => {
  const frame = encodeFrame({ to: 40, header: 159, data: Uint8Array.of(1, 2) }, "crc");
  assert.notEqual(decodeFrame(frame, "crc"), "damaged");
  for (const place of [0, 2, 3, 4, 5, 6]) {
    const corrupted = Uint8Array.from(frame);
    corrupted[place] = (corrupted[place] ?? 0) ^ 0x10;
    assert.equal(decodeFrame(corrupted, "crc"), "damaged", `byte ${place}`);
  }
  assert.equal(decodeFrame(frame.subarray(0, 5), "crc"), undefined, "half a frame");
});

test("the ccTalk event counter wraps from 255 to 1, and missed events are reported", () => {
  const events: MoneyEvent[] = [
    [5, 0],
    [4, 0],
    [3, 0],
    [2, 0],
    [1, 0],
  ];
  const since = (last: number, counter: number) => eventsSince(last, { counter, events });
  assert.deepEqual(since(7, 7), []);
  assert.deepEqual(
    since(7, 9),
    [
      [4, 0],
      [5, 0],
    ],
    "oldest first",
  );
  assert.deepEqual(
    since(254, 1),
    [
      [4, 0],
      [5, 0],
    ],
    "over the end",
  );
  assert.equal(since(7, 13), undefined, "six events, of which one is forgotten");
  assert.equal(since(7, 0), undefined, "it was without power");
});

test("coin and note values are parsed from their ccTalk ids, and unprogrammed positions have none", () => {
  assert.deepEqual(parseMoneyName(text("EU005B")), { country: "EU", value: 5 });
  assert.deepEqual(parseMoneyName(text("EU0010A")), { country: "EU", value: 10 });
  assert.deepEqual(parseMoneyName(text("DK2K5A")), { country: "DK", value: 2_500 });
  for (const name of ["......", "------", "\0\0\0\0\0\0", "      ", "EU000A", "EU.50A", ""])
    assert.equal(parseMoneyName(text(name)), undefined);
  assert.equal(decodeLittleEndian(Uint8Array.of(1, 2, 0)), 513);
});
