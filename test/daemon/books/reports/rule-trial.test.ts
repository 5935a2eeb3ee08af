// Tests simulating a print rule against past jobs in the ledger: which recent prints the rule would have
// changed, and how much it would have saved.
import assert from "node:assert/strict";
import { test } from "node:test";
import { BooksFile } from "#books/ledger-database.ts";
import { runRuleTrial } from "#books/reports/rule-trial.ts";
import type { PriceName, PrinterName } from "#domain/ids.ts";
import type { PriceProfile } from "#domain/jobs/charges/price.ts";
import type { RuleAction, RuleCondition } from "#domain/limits/print-rule.ts";
import { type TrialPrinter, tryRule } from "#domain/limits/rule-trial.ts";
import type { JobReport, JobRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";

const pricesOf = (name: string, mono: number, color: number) => ({
  name: name as PriceName,
  mono: money(mono),
  color: money(color),
  sizes: {},
});
/** Describes printers with these prices, at which nobody prints for free. */
const placesOf = (profiles: Record<string, PriceProfile>, more: Partial<TrialPrinter> = {}) => ({
  printers: Object.entries(profiles).map(([name, profile]) => ({
    name: name as PrinterName,
    profile,
    zone: "UTC",
    ...more,
  })),
  rights: {},
});
const prices = { hall: pricesOf("hall", 500, 2_000), copier: pricesOf("copier", 200, 1_000) } as Record<
  PrinterName,
  ReturnType<typeof pricesOf>
>;

interface Print {
  readonly title: string;
  readonly mono: number;
  readonly color?: number;
  readonly at?: number;
  readonly more?: Partial<JobReport>;
}

const row = (n: number, { title, mono, color = 0, at = 1_000, more }: Print): JobRow =>
  ({
    kind: "job",
    id: `job.${n}/0`,
    at,
    by: { kind: "box", name: "b" },
    box: "b",
    job: `j${n}`,
    number: n,
    spoolBox: "b",
    queue: "q",
    printer: "hall",
    login: "ann",
    named: "ann",
    strength: "named",
    title,
    ended: "completed",
    charged: money(0),
    user: "u-ann",
    impressions: mono + color,
    impressionsColor: color,
    sheets: mono + color,
    reservation: `r${n}`,
    report: { groups: ["pupils"], twoSided: 0, sides: { a4: [mono, color] }, ...more },
  }) as unknown as JobRow;

const books = new BooksFile(":memory:");
const prints: readonly Print[] = [
  { title: "Old poster", mono: 0, color: 1, at: 10 },
  { title: "Poster", mono: 0, color: 2 },
  { title: "Letter", mono: 1, more: { source: "mail" } },
  { title: "Thesis", mono: 60, more: { groups: ["tutors"], department: "Physics" } },
];
books.append(
  prints.map((print, i) => row(i + 1, print)),
  { incarnation: "i", revision: 1 },
);

function runTrial(when: RuleCondition, action: RuleAction) {
  const { jobs, ...trial } = runRuleTrial(
    books,
    { rule: { id: "r", when, action, off: true }, ...placesOf(prices) },
    100,
  );
  return { ...trial, titles: jobs.map(({ title }) => title) };
}

test("simulating a black-and-white rule reprices recent colour prints and ignores older ones", () => {
  const saved = { amount: 3_000, sheets: 0 };
  assert.deepEqual(runTrial({}, { do: "black" }), {
    looked: 3,
    touched: 1,
    saved,
    unknown: [],
    titles: ["Poster"],
  });
});

test("simulating a print rule on past jobs checks how each was submitted, and says when that is unknown", () => {
  const tryOn = (when: RuleCondition) => {
    const { titles, unknown } = runTrial(when, { do: "refuse" });
    return [titles.toSorted(), unknown];
  };
  assert.deepEqual(tryOn({ sources: ["mail"], pagesOver: 1 }), [["Poster", "Thesis"], ["source"]]);
  assert.deepEqual(tryOn({ sources: ["mail"], title: "Letter" }), [["Letter"], []]);
  assert.deepEqual(tryOn({ sources: ["ipp"], title: "Letter" }), [[], []]);
});

test("simulating print rules on past jobs shows savings for duplex or a cheaper printer, but none for refusing jobs", () => {
  assert.deepEqual(runTrial({ pagesOver: 1 }, { do: "two-sided" }).saved, { amount: 0, sheets: 31 });
  const elsewhere = runTrial(
    { departments: ["physics"] },
    { do: "suggest", printer: "copier" as PrinterName },
  );
  assert.deepEqual([elsewhere.saved.amount, elsewhere.titles], [60 * 300, ["Thesis"]]);
  const refused = runTrial({ groups: ["pupils"], title: "L*" }, { do: "refuse" });
  assert.deepEqual(
    [refused.touched, refused.saved, refused.titles],
    [1, { amount: 0, sheets: 0 }, ["Letter"]],
  );
});

test("simulating a suggestion counts only the prints that would cost less at the other printer", () => {
  const countFor = (printer: string) =>
    runTrial({}, { do: "suggest", printer: printer as PrinterName }).touched;
  assert.deepEqual([countFor("copier"), countFor("unpriced")], [3, 0]);
});

test("a simulated rule sees the sheets that were printed, also for two-sided copies of an odd length", () => {
  // Ten copies of three pages: 30 sides at 0.05, and 20 sheets at 0.01.
  const copies = { ...row(1, { title: "Handout", mono: 30, more: { twoSided: 10 } }), sheets: 20 };
  const withPaper = { ["hall" as PrinterName]: { ...pricesOf("hall", 500, 2_000), sheet: money(100) } };
  const countOver = (cost: number) => {
    const rule = { id: "r", when: { costOver: money(cost) }, action: { do: "refuse" } } as const;
    return tryRule({ rule, ...placesOf(withPaper) }, [copies]).touched;
  };
  assert.deepEqual([countOver(16_999), countOver(17_000)], [1, 0]);
});

test("a simulated rule changes what a release would: also without prices, by each printer's sides and hours", () => {
  const hall = "hall" as PrinterName;
  const rows = [row(1, { title: "Poster", mono: 0, color: 2 }), row(2, { title: "Memo", mono: 2 })];
  const count = (when: RuleCondition, action: RuleAction, more = {}) =>
    tryRule({ rule: { id: "r", when, action }, ...placesOf({ [hall]: pricesOf("free", 0, 0) }, more) }, rows)
      .touched;
  assert.equal(count({}, { do: "black" }), 1);
  assert.deepEqual(
    [count({}, { do: "two-sided" }), count({}, { do: "two-sided" }, { isOneSided: true })],
    [2, 0],
  );
  const evening = { hours: { from: "18:00", to: "24:00" } };
  const zone = "America/New_York";
  assert.deepEqual([count(evening, { do: "refuse" }), count(evening, { do: "refuse" }, { zone })], [0, 2]);
});
