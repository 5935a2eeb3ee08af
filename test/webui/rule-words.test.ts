// Tests how the console words a print rule.
import assert from "node:assert/strict";
import { test } from "node:test";
import { noteKeyOf } from "#words/printing/rule-note.ts";
import { loadPlainModule, words as plainWords } from "./plain-modules.ts";

interface RuleWords {
  toTitlePattern(typed: string): string;
  describeRule(words: object, rule: object): string;
  buildActionClause(words: object, action: object): string[];
}
const load = (): Promise<RuleWords> => loadPlainModule("admin/who-may-what/rule-words.ts");
const words = { ...plainWords, titleOf: (_list: string, name: string) => name.toUpperCase() };

test("a typed name matches anywhere in a title, unless it has a star", async () => {
  const { toTitlePattern } = await load();
  assert.deepEqual([" ", " exam ", "exam*"].map(toTitlePattern), ["", "*exam*", "exam*"]);
});

test("a rule's sentence has every condition, also those that are zero or false", async () => {
  const { describeRule } = await load();
  for (const [when, text] of [
    [{}, "For every document,"],
    [{ pagesOver: 0 }, "If a document has more than 0 pages, then"],
    [{ costOver: 5000, color: false }, "If a document is in black and costs more than €0.50, then"],
    [{ twoSided: false }, "If a document is one-sided, then"],
    [{ groups: ["pupils", "staff"] }, "If a document comes from the group PUPILS or STAFF, then"],
    [{ title: "*cv*" }, "If a document has “cv” in its name, then"],
    [{ title: "cv" }, "If a document is named “cv”, then"],
    [
      { hours: { from: "08:00", to: "17:00", days: [6] } },
      "If a document is printed during the hours 8:00 – 17:00 (Sat), then",
    ],
  ] as const)
    assert.equal(describeRule(words, { when, action: { do: "black" } }), `${text} print in black.`);
});

test("an action and its terms are one chip each, also where a message has brackets", async () => {
  const { buildActionClause } = await load();
  for (const [action, chips] of [
    [{ do: "redirect", printer: "hall" }, ["print only", "HALL"]],
    [{ do: "price", permille: 500 }, ["change the price", "50%"]],
    [{ do: "watermark", diagonal: true }, ["add a watermark", "across the page"]],
    [{ do: "refuse" }, ["refuse", "the conditions as the reason"]],
    [{ do: "approve", approver: { kind: "group", name: "staff" } }, ["ask for approval", "STAFF"]],
    [{ do: "ask", message: "[Sure] $&?" }, ["ask first", "“[Sure] $&?”"]],
  ] as const)
    assert.deepEqual(
      buildActionClause(words, action).filter((_, n) => n % 2 === 1),
      chips,
    );
});

test("the note under an action says what copiers do only if they can check the rule's conditions", () => {
  assert.equal(noteKeyOf({ groups: ["pupils"], pagesOver: 3 }, "black"), "rule.partly.black");
  for (const when of [{ title: "*cv*" }, { queues: ["staff"] }, { color: true, twoSided: false }])
    for (const kind of ["black", "approve", "refuse"] as const)
      assert.equal(noteKeyOf(when, kind), "rule.partly.no-copies");
  assert.equal(noteKeyOf({ title: "*cv*" }, "redirect"), "rule.partly.redirect");
});
