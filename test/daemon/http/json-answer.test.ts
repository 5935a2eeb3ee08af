// A long answer is checked and written item by item, and comes out as if it had been done at once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ZodError, z } from "zod";
import { finishAtOnce } from "#domain/long-work.ts";
import { encodeAnswer } from "#http/json-answer.ts";

const createRows = (length: number) => Array.from({ length }, (_, n) => ({ name: `Zoé 🖨 ${n}`, secret: n }));
const row = z.object({ name: z.string() });

test("a long API response encoded in chunks is the same JSON as one encoded at once, and omits fields not in its schema", () => {
  const schema = z.object({
    total: z.int(),
    rows: z.array(row),
    more: z.array(row).readonly().exactOptional(),
    few: z.array(row),
    next: z.string().optional(),
  });
  const rows = createRows(9_000);
  const answer = { hidden: rows, few: createRows(2), rows, more: createRows(30), total: 3, next: undefined };
  const chunks = finishAtOnce(encodeAnswer(schema, answer));
  assert.ok(chunks.length > 1);
  assert.equal(Buffer.concat(chunks).toString(), JSON.stringify(schema.parse(answer)));
  assert.throws(() => finishAtOnce(encodeAnswer(schema, { ...answer, rows: [...rows, {}] })), ZodError);
  assert.throws(() => finishAtOnce(encodeAnswer(z.object({ rows: z.array(row).max(20) }), answer)), ZodError);
});

test("encoding a long API response yields to other work after each row that it validates", () => {
  let checked = 0;
  const schema = z.object({ rows: z.array(row.refine(() => ++checked > 0)) });
  let before = 0;
  for (const _ of encodeAnswer(schema, { rows: createRows(100) })) {
    assert.ok(checked - before <= 1);
    before = checked;
  }
  assert.equal(checked, 100);
});
