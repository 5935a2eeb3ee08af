// Tests the IPP codec: round trips lose nothing, nothing hangs, and malformed messages are refused with a
// status.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  attribute,
  charsetAndLanguage,
  collection,
  integer,
  keyword,
  nameValue,
  textOf,
} from "#ipp-protocol/build.ts";
import {
  BadMessage,
  type DecodedMessage,
  decode,
  encode,
  MessageReader,
  maxCollectionDepth,
} from "#ipp-protocol/codec.ts";
import { operations, statuses } from "#ipp-protocol/codes.ts";
import { type Attribute, type Message, tags } from "#ipp-protocol/message.ts";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { messages } from "../ipp/messages.ts";

const request = (attributes: readonly Attribute[], code: number = operations.getJobs): Message => ({
  version: [1, 1],
  code,
  requestId: 7,
  groups: [{ tag: tags.operation, attributes: [...charsetAndLanguage("en"), ...attributes] }],
});

/** Asserts that decoding throws BadMessage, the only error allowed for bad bytes, and returns it. */
function assertBadMessage(bytes: Uint8Array, maxBytes?: number): BadMessage {
  try {
    decode(bytes, maxBytes);
  } catch (error) {
    assert.ok(error instanceof BadMessage, String(error));
    return error;
  }
  assert.fail("it was taken");
}

/** Builds a raw message: an 8-byte header followed by the given bytes. */
const raw = (...bytes: readonly (number | string)[]): Uint8Array =>
  Uint8Array.from([
    1,
    1,
    0,
    0x0b,
    0,
    0,
    0,
    9,
    ...bytes.flatMap((each) => (typeof each === "string" ? [...Buffer.from(each)] : [each])),
  ]);

test("IPP messages round-trip, and the document after them is untouched", async () => {
  await fc.assert(
    fc.property(messages, fc.uint8Array({ maxLength: 20 }), (message, document) => {
      const read = decode(Uint8Array.from([...encode(message), ...document]));
      assert.deepEqual(read.message, message);
      assert.deepEqual(Uint8Array.from(read.rest), document);
    }),
    { numRuns: isSweep ? 300 : 100, endOnFailure: true },
  );
});

test("an IPP message decodes the same however it is chunked", async () => {
  await fc.assert(
    fc.property(
      messages,
      fc.array(fc.integer({ min: 0, max: 30 }), { minLength: 1, maxLength: 20 }),
      (message, sizes) => {
        const whole = Uint8Array.from([...encode(message), 1, 2, 3]);
        const reader = new MessageReader(1_000_000);
        let found: DecodedMessage | undefined;
        let rest: number[] = [];
        for (let at = 0, i = 0; at < whole.length; i++) {
          // Copy each chunk, because a stream may reuse a chunk's memory.
          const chunk = whole.slice(at, at + (sizes[i % sizes.length] ?? 1) + (i % 2));
          at += chunk.length;
          if (found) rest.push(...chunk);
          else {
            found = reader.push(chunk);
            if (found) rest = [...found.rest];
            else chunk.fill(0xee);
          }
        }
        assert.deepEqual(found?.message, message);
        assert.deepEqual(rest, [1, 2, 3]);
      },
    ),
    { numRuns: isSweep ? 200 : 70, endOnFailure: true },
  );
});

test("the IPP decoder parses arbitrary bytes or refuses them with a status and a message", async () => {
  const start = fc.constantFrom<readonly number[]>(
    [],
    [1, 1, 0, 2, 0, 0, 0, 1],
    [2, 0, 0, 0x0b, 0, 0, 0, 1, 1],
    [1, 1, 0, 2, 0, 0, 0, 1, 1, 0x34, 0, 1, 65, 0, 0],
  );
  await fc.assert(
    fc.property(start, fc.uint8Array({ maxLength: 300 }), (head, tail) => {
      try {
        const { message, rest } = decode(Uint8Array.from([...head, ...tail]));
        assert.deepEqual(
          Uint8Array.from([...encode(message), ...rest]),
          Uint8Array.from([...head, ...tail]),
          "what was taken is written back byte for byte",
        );
      } catch (error) {
        assert.ok(error instanceof BadMessage, String(error));
        assert.ok(error.status >= 0x400 && error.sentence.length > 10);
      }
    }),
    { numRuns: 2000, endOnFailure: true },
  );
});

test("a flipped, dropped or doubled byte never crashes the IPP decoder", async () => {
  await fc.assert(
    fc.property(
      messages,
      fc.nat(),
      fc.integer({ min: 0, max: 255 }),
      fc.constantFrom("flip", "drop", "double"),
      (message, where, byte, how) => {
        const bytes = [...encode(message)];
        const at = where % bytes.length;
        if (how === "flip") bytes[at] = byte;
        else bytes.splice(at, how === "drop" ? 1 : 0, ...(how === "drop" ? [] : [byte]));
        try {
          decode(Uint8Array.from(bytes));
        } catch (error) {
          assert.ok(error instanceof BadMessage, String(error));
        }
      },
    ),
    { numRuns: isSweep ? 300 : 100, endOnFailure: true },
  );
});

test("IPP lengths are unsigned, so a text of 33,000 bytes decodes correctly", () => {
  const long = "x".repeat(33_000);
  const { message } = decode(encode(request([attribute("document-name", tags.name, long)])));
  assert.equal(textOf(message.groups[0], "document-name"), long);
});

test("IPP attributes over 64 KiB are refused by their declared length, before the data arrives", () => {
  const reader = new MessageReader();
  const claims = raw(1, tags.octetString, 0, 1, "a", 0xff, 0xff);
  assert.equal(reader.push(claims.subarray(0, -1)), undefined);
  assert.throws(
    () => reader.push(claims.subarray(-1)),
    (error) => error instanceof BadMessage && error.status === statuses.requestEntityTooLarge,
  );

  const many = encode(request(Array.from({ length: 3000 }, (_, i) => integer(`attribute-${i}`, i))));
  assert.equal(assertBadMessage(many, 65_536).status, statuses.requestEntityTooLarge);
  assert.equal(decode(many, 200_000).message.groups[0]?.attributes.length, 3002, "an answer may be larger");
});

test("an IPP decoding error carries the request id once the header has arrived", () => {
  assert.deepEqual(assertBadMessage(raw(0)).opening, { version: [1, 1], code: 0x0b, requestId: 9 });
  assert.equal(assertBadMessage(Uint8Array.of(1, 1, 0)).opening, undefined);
});

test("malformed IPP messages are refused", () => {
  let nested: Attribute = integer("x", 1);
  for (let depth = 0; depth < maxCollectionDepth + 1; depth++) nested = collection("c", [nested]);
  const wrong: Record<string, Uint8Array> = {
    "an operation attribute twice": encode(request([integer("limit", 1), integer("limit", 2)])),
    "__proto__ twice": encode(request([integer("__proto__", 1), integer("__proto__", 2)])),
    "two operation groups": raw(1, 1, 3),
    "the reserved group": raw(0, 3),
    "an attribute before any group": raw(tags.integer, 0, 1, "a", 0, 4, 0, 0, 0, 1, 3),
    "an additional value of nothing": raw(1, tags.integer, 0, 0, 0, 4, 0, 0, 0, 1, 3),
    "an integer of three bytes": raw(1, tags.integer, 0, 1, "a", 0, 3, 0, 0, 1, 3),
    "a boolean of 2": raw(1, tags.boolean, 0, 1, "a", 0, 1, 2, 3),
    "a language longer than its value": raw(1, tags.textWithLanguage, 0, 1, "a", 0, 4, 0, 9, 0, 0, 3),
    "a name that is not UTF-8": raw(1, tags.integer, 0, 1, 0xff, 0, 4, 0, 0, 0, 1, 3),
    "a collection that never ends": raw(1, tags.begCollection, 0, 1, "a", 0, 0, 3),
    "a member without a value": raw(
      1,
      tags.begCollection,
      0,
      1,
      "a",
      0,
      0,
      tags.memberName,
      0,
      0,
      0,
      1,
      "b",
      tags.endCollection,
      0,
      0,
      0,
      0,
      3,
    ),
    "a member outside a collection": raw(1, tags.memberName, 0, 0, 0, 1, "b", 3),
    "an end without a beginning": raw(1, tags.endCollection, 0, 0, 0, 0, 3),
    "too deep": encode(request([nested])),
    "no end": encode(request([])).subarray(0, -1),
    nothing: new Uint8Array(0),
  };
  for (const [what, bytes] of Object.entries(wrong))
    assert.equal(assertBadMessage(bytes).status, statuses.badRequest, what);
});

test("one corrupt attribute in an IPP response does not prevent reading the others", () => {
  const size = [tags.memberName, 0, 0, 0, 1, "x", tags.integer, 0, 0, 0, 4, 0, 0, 0, 1] as const;
  const end = [tags.endCollection, 0, 0, 0, 0] as const;
  const col = [tags.begCollection, 0, 3, "col", 0, 0] as const;
  const spoiled: Record<string, readonly (number | string)[]> = {
    "members after the end of their collection, as a Kyocera FS-4200DN sends them": [
      ...col,
      ...end,
      ...size,
      ...end,
    ],
    "a collection that is not closed": [...col, ...size],
    "a second value of the wrong length": [
      tags.integer,
      0,
      3,
      "col",
      0,
      4,
      0,
      0,
      0,
      1,
      tags.integer,
      0,
      0,
      0,
      1,
      1,
    ],
    "an only value of the wrong length": [tags.integer, 0, 3, "col", 0, 1, 1],
  };
  for (const [what, bytes] of Object.entries(spoiled)) {
    const number = (name: string): readonly (number | string)[] => [
      tags.integer,
      0,
      1,
      name,
      0,
      4,
      0,
      0,
      0,
      7,
    ];
    for (const after of [number("b"), []]) {
      const answer = raw(
        tags.printer,
        ...number("a"),
        ...bytes,
        ...after,
        tags.job,
        ...number("c"),
        tags.end,
      );
      assertBadMessage(answer);
      const read = new MessageReader(1_000, "empty").push(answer);
      const a = integer("a", 7);
      const b = integer("b", 7);
      const expected = [
        { tag: tags.printer, attributes: [a, { name: "col", values: [] }, ...(after.length > 0 ? [b] : [])] },
      ];
      assert.deepEqual(
        read?.message.groups,
        [...expected, { tag: tags.job, attributes: [integer("c", 7)] }],
        what,
      );
    }
  }
});

test("the lenient IPP decoder reads valid messages unchanged, and never crashes on a corrupt byte", async () => {
  await fc.assert(
    fc.property(messages, fc.nat(), fc.integer({ min: 0, max: 255 }), (message, where, byte) => {
      const bytes = encode(message);
      assert.deepEqual(new MessageReader(1_000_000, "empty").push(bytes)?.message, message);
      bytes[where % bytes.length] = byte;
      try {
        new MessageReader(1_000_000, "empty").push(bytes);
      } catch (error) {
        assert.ok(error instanceof BadMessage, String(error));
      }
    }),
    { numRuns: isSweep ? 300 : 100, endOnFailure: true },
  );
});

test("an IPP message with several jobs, nested collections and names like __proto__ is encoded and decoded unchanged", () => {
  const message: Message = {
    version: [2, 0],
    code: 0,
    requestId: 1,
    groups: [
      { tag: tags.operation, attributes: charsetAndLanguage("fr") },
      {
        tag: tags.job,
        attributes: [
          integer("job-id", 1),
          { name: "date-time-at-completed", values: [{ tag: tags.noValue, value: new Uint8Array(0) }] },
        ],
      },
      {
        tag: tags.job,
        attributes: [
          integer("job-id", 2),
          collection("media-col", [
            keyword("__proto__", "a", "b"),
            collection("constructor", [integer("x", 1)], []),
          ]),
        ],
      },
      { tag: tags.unsupported, attributes: [nameValue("toString", "é")] },
    ],
  };
  assert.deepEqual(decode(encode(message)).message, message);
});

test("decoding an IPP message byte by byte takes linear time", () => {
  const bytes = encode(request([attribute("a", tags.octetString, new Uint8Array(60_000)), integer("b", 1)]));
  const reader = new MessageReader();
  let copied = 0;
  const set = Uint8Array.prototype.set;
  Uint8Array.prototype.set = function (this: Uint8Array, source: ArrayLike<number>, at?: number) {
    copied += source.length;
    return set.call(this, source, at);
  };
  try {
    for (const byte of bytes) reader.push(Uint8Array.of(byte));
  } finally {
    Uint8Array.prototype.set = set;
  }
  assert.ok(copied < bytes.length * 4, `${copied} bytes copied for ${bytes.length}`);
});
