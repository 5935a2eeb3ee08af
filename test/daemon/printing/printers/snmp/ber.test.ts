// Tests numbers as SNMP agents that follow X.690 want them.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { integer, readStrictly, tags } from "../../../../../daemon/printing/printers/snmp/ber.ts";

test("a number takes the fewest octets that hold it and its sign, as bsnmpd demands", () => {
  assert.deepEqual(integer(0), [2, 1, 0]);
  assert.deepEqual(integer(127), [2, 1, 127]);
  assert.deepEqual(integer(128), [2, 2, 0, 128]);
  assert.deepEqual(integer(65_507), [2, 3, 0, 0xff, 0xe3]);
  assert.deepEqual(integer(0x7fff_ffff), [2, 4, 0x7f, 0xff, 0xff, 0xff]);
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 0x7fff_ffff }), (value) => {
      const [, length, first = 0, second = 0x80] = integer(value);
      assert.ok(
        length === 1 || first !== 0 || second >= 0x80,
        "the first nine bits are not all zero (X.690 §8.3.2)",
      );
      assert.equal(
        readStrictly(Uint8Array.from(integer(value)), (reader) => reader.number(tags.integer)),
        value,
      );
    }),
  );
});
