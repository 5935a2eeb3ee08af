// Tests how the console words a print rule.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadPlainModule, type TestWords, words } from "./plain-modules.ts";

interface RuleWords {
  toTitlePattern(typed: string, stored?: string): string | undefined;
  describeConditions(words: TestWords, rule: object): string;
  describeRuleAction(words: TestWords, rule: object): string;
}
const load = (): Promise<RuleWords> => loadPlainModule("admin/who-may-what/rule-words.ts");
const { say } = words;

test("a typed name matches anywhere in a title, unless it has a star or was left as stored", async () => {
  const { toTitlePattern } = await load();
  assert.deepEqual(
    [" ", " exam ", "exam*", "old"].map((typed) => toTitlePattern(typed, "old")),
    [undefined, "*exam*", "exam*", "old"],
  );
});

test("a rule's conditions follow its groups, also those that are zero or false", async () => {
  const { describeConditions } = await load();
  for (const [when, text] of [
    [{ pagesOver: 0 }, say("rule.if.pages", { n: 0 })],
    [{ colorPagesOver: 2 }, say("rule.if.color-pages", { n: 2 })],
    [{ costOver: 5000 }, say("rule.if.cost", { amount: "€0.50" })],
    [{ color: true }, say("rule.if.color")],
    [{ color: false }, say("rule.if.black")],
    [{ twoSided: false }, say("rule.if.one-sided")],
    [{ hours: { from: "08:00", to: "17:00" } }, say("rule.if.hours", { from: "08:00", to: "17:00" })],
  ] as const)
    assert.equal(
      describeConditions(words, { when: { ...when, groups: ["pupils", "staff"] } }),
      `Pupils, staff · ${text}`,
    );
});

test("a rule's action names its printer, percentage or message", async () => {
  const { describeRuleAction } = await load();
  for (const [action, text] of [
    [{ do: "redirect", printer: "hall" }, say("rule.do.redirect.at", { name: "HALL" })],
    [{ do: "price", permille: 500 }, say("rule.do.price.at", { percent: 50 })],
    [{ do: "watermark", diagonal: true }, say("rule.do.watermark.diagonal")],
    [{ do: "refuse" }, say("rule.do.refuse")],
    [
      { do: "ask", message: "Sure?" },
      say("rule.do.saying", { action: say("rule.do.ask"), message: "Sure?" }),
    ],
  ] as const)
    assert.equal(describeRuleAction(words, { action }), text);
});
