// Tests the CSV files of a user's statement and print history.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadPlainModule, type TestWords, words } from "./plain-modules.ts";

type StatementFile = Record<
  "toStatementCsv" | "toHistoryCsv",
  (words: TestWords, rows: readonly object[]) => string
>;
const load = (): Promise<StatementFile> => loadPlainModule("portal/credit/statement-file.ts");
const readRows = (csv: string): string[] => csv.trim().split("\r\n").slice(1);

test("a statement's file adds up a charge's pages, and has amounts in units of the currency", async () => {
  const { toStatementCsv } = await load();
  const lines = [{ impressions: 2 }, { impressions: 1 }];
  const charge = {
    at: 1,
    kind: "charge",
    title: "Essay",
    printer: "hall",
    lines,
    amount: -3_000,
    refunded: 125,
    balance: 47_000,
  };
  assert.match(
    readRows(toStatementCsv(words, [charge])).join(),
    /^day 1,[^,]+,Essay,HALL,3,,-0\.3,0\.0125,4\.7$/,
  );
});

test("a history's file has columns for offered pages and custom fields only if a job has them", async () => {
  const { toHistoryCsv } = await load();
  const paid = { endedAt: 1, title: "Essay", printer: "hall", impressions: 3, charged: 3_000, refunded: 500 };
  const offered = { ...paid, charged: 0, refunded: 0, offered: { amount: 3_000 }, fields: { Course: "Art" } };
  assert.deepEqual(readRows(toHistoryCsv(words, [paid])), ["day 1,Essay,HALL,3,,0.3,0.05"]);
  assert.deepEqual(readRows(toHistoryCsv(words, [paid, offered])), [
    "day 1,Essay,HALL,3,,0.3,0.05,0,",
    "day 1,Essay,HALL,3,,0,0,0.3,Art",
  ]);
});

test("a history's file says whether an unprinted job expired, was deleted or failed", async () => {
  const { toHistoryCsv } = await load();
  for (const [job, key] of [
    [{ state: "canceled", reason: "retention" }, "portal.history.too-late"],
    [{ state: "canceled" }, "job.deleted"],
    [{ state: "aborted" }, "job.not-printed"],
  ] as const)
    assert.ok(toHistoryCsv(words, [{ ...job, title: "" }]).includes(words.say(key)), key);
});
