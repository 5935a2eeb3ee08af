// Tests the sentences that say what a change does.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { UserId } from "#domain/ids.ts";
import { toConsequencesView, type Wording } from "#http/consequences-view.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery } from "#state/queries.ts";
import { listConsequences } from "#words/consequences.ts";
import type { Language } from "#words/index.ts";
import { createFurnishedSite, foretell, readSite } from "../state/consequences/furnished-site.ts";
import { operator as by } from "../state/school.ts";

function describe(commands: readonly Command[], language: Language = "en", wording: Wording = {}) {
  const world = createFurnishedSite();
  const query: Accounting["query"] = (asked) => answerQuery(asked, readSite(world));
  const core = { accounting: { query } as Accounting, currency: "EUR", zone: "UTC" };
  const view = toConsequencesView(core, foretell(world, commands), language, wording);
  return { ...view, text: listConsequences(language, view) };
}

const change = (user: string, fields: Command<"change-user">["change"]): Command => ({
  name: "change-user",
  by,
  user: user as UserId,
  change: fields,
});
const moves = ["ben", "cleo"].map((user) => change(user, { department: "Art" }));

test("the harms come first, with each person in one strip, and then a line for each kind of change", () => {
  const { text, harms, isSimple } = describe(moves);
  assert.deepEqual(text, [
    "! 1 person could no longer print",
    "  cleo.",
    "  No budget, credit or free pages.",
    "  Who pays: the budget Lettres → their own credit.",
    "! 1 person would have another payer",
    "  ben.",
    "  Who pays: the budget Lettres → their own credit.",
    "- 2 people change department",
    "  ben: Lettres → Art · cleo: Lettres → Art",
  ]);
  assert.deepEqual(harms[0]?.remedy, { label: "Choose who pays", path: "/admin/who-may-what" });
  assert.equal(isSimple, false);
});

test("a change that has been made is told as a fact, and a reader who may not see people gets no name", () => {
  const { text, ...view } = describe(moves, "fr", { isPast: true, hidesPeople: true });
  assert.equal(text[0], "! 1 personne ne peut plus imprimer");
  assert.doesNotMatch(JSON.stringify(view), /ben|cleo/);
});

test("a change of one record that harms nobody is simple, and one of two records is not", () => {
  const renamed = change("dan", { name: "Daniel", groups: ["pupils", "choir"] });
  assert.partialDeepStrictEqual(describe([renamed]), {
    isSimple: true,
    lines: [{ summary: "Daniel: with choir" }, { summary: "dan → Daniel" }],
  });
  assert.equal(describe([renamed, change("eva", { email: "eva@example.org" })]).isSimple, false);
  assert.deepEqual(describe([]).text, ["Nothing changes."]);
});

test("a rule that is added has one line, whatever its fields", () => {
  const rules = [
    { id: "r", title: "Posters", when: { groups: ["guests"] }, action: { do: "black" } },
  ] as const;
  const { text } = describe([{ name: "set-rules", by, zone: "UTC", rules }]);
  assert.deepEqual(text, ["- 1 rule is added", "  Posters"]);
});
