// JSON that is written and read in steps stays ordinary JSON.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finishAtOnce } from "#domain/long-work.ts";
import { encodeInSteps, parseLongJson, writeLongJson } from "#runtime/formats/long-json.ts";

const encode = (record: object): Buffer => Buffer.concat(finishAtOnce(encodeInSteps(writeLongJson(record))));

const record = {
  empty: [],
  texts: ["]", ",", "a\nb", "é[", undefined],
  'odd ["name': "ends with [",
  absent: undefined,
  nested: { list: [[1], { user: "x" }] },
  long: Array.from({ length: 9_000 }, (_, n) => ({ user: `élève ${n}` })),
};
const expected: unknown = JSON.parse(JSON.stringify(record));

test("the incremental JSON writer's output gives the same value with JSON.parse and with the incremental reader", () => {
  const bytes = encode(record);
  assert.deepEqual(JSON.parse(bytes.toString()), expected);
  assert.deepEqual(finishAtOnce(parseLongJson(bytes)), expected);
  assert.ok([...parseLongJson(bytes)].length > record.long.length);
  assert.deepEqual(finishAtOnce(parseLongJson(encode({}))), {});
});

test("the incremental JSON reader also accepts single-line JSON, as older versions wrote it", () => {
  assert.deepEqual(finishAtOnce(parseLongJson(Buffer.from(JSON.stringify(record)))), expected);
});

test("long JSON that is cut short anywhere is refused", () => {
  const bytes = encode({ ...record, long: [{ a: {} }, {}] });
  for (let length = 0; length < bytes.length; length++)
    assert.throws(() => finishAtOnce(parseLongJson(bytes.subarray(0, length))), SyntaxError, `${length}`);
});
