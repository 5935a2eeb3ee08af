// Tests that integers are BER-encoded as strict X.690 agents require.
import assert from "node:assert/strict";
import { test } from "node:test";
import { berTags, encodeInteger, readStrictly } from "#printing/printers/snmp/ber.ts";
import { fc } from "#test/runner/properties.ts";

test("BER integers use the fewest octets that hold value and sign, as bsnmpd requires", async () => {
  assert.deepEqual(encodeInteger(0), [2, 1, 0]);
  assert.deepEqual(encodeInteger(127), [2, 1, 127]);
  assert.deepEqual(encodeInteger(128), [2, 2, 0, 128]);
  assert.deepEqual(encodeInteger(65_507), [2, 3, 0, 0xff, 0xe3]);
  assert.deepEqual(encodeInteger(0x7fff_ffff), [2, 4, 0x7f, 0xff, 0xff, 0xff]);
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 0x7fff_ffff }), (value) => {
      const [, length, first = 0, second = 0x80] = encodeInteger(value);
      assert.ok(
        length === 1 || first !== 0 || second >= 0x80,
        "the first nine bits are not all zero (X.690 §8.3.2)",
      );
      assert.equal(
        readStrictly(Uint8Array.from(encodeInteger(value)), (reader) => reader.number(berTags.integer)),
        value,
      );
    }),
  );
});
