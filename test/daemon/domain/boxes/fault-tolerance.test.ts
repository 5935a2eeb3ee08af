// Tests that a box claims "one voter may fail" only while the other voters reach each other.
import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFaultTolerance, refuseNeededVoter } from "#domain/boxes/fault-tolerance.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

/** Each voter is a letter, and has the letters of those that it reaches. */
const judge = (reaches: Record<string, string | undefined>, voters = 3, inEtcd = voters) =>
  judgeFaultTolerance(
    Object.entries(reaches).map(([id, reached]) => ({
      id,
      links: reached === undefined ? undefined : { reached: [...reached], voters: inEtcd },
    })),
    voters,
  );

test("one of three linked voters may fail, and none once one is silent", () => {
  assert.deepEqual(judge({ a: "bc", b: "ac", c: "ab" }), { mayFail: 1, mayFailAtBest: 1, unlinked: [] });
  assert.deepEqual(judge({ a: "b", b: "a" }), { mayFail: 0, mayFailAtBest: 0, unlinked: [] });
});

test("a link that is broken in one direction costs one spare voter", () => {
  assert.deepEqual(judge({ a: "bc", b: "a", c: "ab" }), {
    mayFail: 0,
    mayFailAtBest: 0,
    unlinked: ["b", "c"],
  });
  assert.equal(judge({ a: "cde", b: "acde", c: "abde", d: "abce", e: "abcd" }, 5).mayFail, 1);
});

test("a link that neither end has tried is neither counted on nor called broken", () => {
  assert.deepEqual(judge({ a: "bc", b: undefined, c: undefined }), {
    mayFail: 0,
    mayFailAtBest: 1,
    unlinked: [],
  });
});

test("a removed voter that etcd still counts raises the majority", () => {
  assert.equal(judge({ a: "bc", b: "ac", c: "ab" }, 3, 4).mayFail, 0);
});

test("a voter may go unless it is the last, or those that answer would lose their majority", () => {
  const explain = (voters: string, silent: string, leaver: string): string => {
    const refusal = refuseNeededVoter(
      [...voters].map((id) => ({ id, name: id })),
      [...silent],
      leaver,
    );
    return refusal ? refusalSentence("en", refusal, "EUR") : "may go";
  };
  assert.match(explain("a", "", "a"), /need a\. Add another/);
  assert.match(explain("abc", "c", "b"), /need b while there is no answer from c\./);
  assert.match(explain("abcde", "de", "a"), /no answer from d, e\./);
  for (const [voters, silent, leaver] of [
    ["ab", "", "b"],
    ["abc", "c", "c"],
    ["abcd", "d", "a"],
    ["abc", "bc", "a"],
  ] as const)
    assert.equal(explain(voters, silent, leaver), "may go");
});
