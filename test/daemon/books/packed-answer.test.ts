// A long answer of the reading thread arrives whole, a part at a time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { packAnswer, unpackAnswer } from "#books/packed-answer.ts";
import { finishAtOnce } from "#domain/long-work.ts";

test("the ledger's worker thread sends long lists in chunks and other results whole", () => {
  const lines = Array.from({ length: 2_500 }, (_, n) => ({ key: `user ${n}`, last: undefined }));
  const report = { upTo: 7, lines, others: [1, 2] };
  for (const answer of [report, lines]) assert.equal(packAnswer(answer).parts.length, 5);
  for (const answer of [report, lines, undefined, 3, new Map([["hall", 1]])])
    assert.deepEqual(finishAtOnce(unpackAnswer(structuredClone(packAnswer(answer)))), answer);
});
