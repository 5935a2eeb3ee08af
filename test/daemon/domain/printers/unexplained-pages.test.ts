// Tests comparing a printer's lifetime counter with the ledger: exactly the pages that bypassed the box are
// reported.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import {
  type CountedPages,
  findUnexplainedPagesByDay,
  toExplainedPaper,
} from "#domain/printers/unexplained-pages.ts";

const minute = 60_000;
const day = 24 * 60 * minute;
const box = "here" as BoxId;

const row = (at: number, impressions: number, more: object = {}) =>
  ({ at, impressions, impressionsColor: 0, sheets: impressions, ...more }) as JobRow;
const a3 = (sides: number) => ({ report: { sides: { a3: [sides, 0] } } });
const move = (since: number, pages: number, color = 0) => ({ since, until: since + minute, pages, color });
const compare = (counted: CountedPages, rows: readonly JobRow[]) =>
  findUnexplainedPagesByDay(
    counted,
    rows.flatMap((each) => toExplainedPaper(each) ?? []),
    { days: [day, 2 * day], box },
  );
const pagesOf = (...given: Parameters<typeof compare>) => compare(...given).map(({ pages }) => pages);

/**
 * Five sample jobs: (1) ten sides on five sheets; (2) three copies of a three-page document, two-sided; (3)
 * four A3 pages; (4) three A3 pages, two-sided; (5) five single pages, sent as two-sided.
 */
const jobs = [
  [10, { sheets: 5 }],
  [9, { sheets: 6 }],
  [4, a3(4)],
  [3, { sheets: 2, ...a3(3) }],
  [5, { blankBacks: "lone" }],
] as const;
const counters = {
  sheets: [5, 6, 4, 2, 5],
  "sheets, A3 twice": [5, 6, 8, 4, 5],
  sides: [10, 9, 4, 3, 5],
  "sides, A3 twice": [10, 9, 8, 6, 5],
  "blank backs": [10, 12, 4, 4, 5],
  "every blank back, A3 twice": [10, 12, 8, 8, 10],
};

for (const [name, counts] of Object.entries(counters))
  test(`with a counter of ${name}, known jobs are matched and twenty extra pages are reported`, () => {
    const rows = jobs.map(([sides, more], i) => row(day + i * minute + 10, sides, more));
    const moves = counts.map((pages, i) => move(day + i * minute, pages));
    const hour = (more: number) => [
      {
        since: day,
        until: day + 9 * minute,
        pages: counts.reduce((sum, each) => sum + each, more),
        color: 0,
      },
    ];
    assert.deepEqual(pagesOf({ stretches: hour(0), moves }, rows), [0, 0]);
    assert.deepEqual(pagesOf({ stretches: hour(0) }, rows), [0, 0]);
    assert.deepEqual(
      pagesOf({ stretches: hour(20), moves: [...moves, move(day + 8 * minute, 20)] }, rows),
      [20, 0],
    );
  });

test("a printer's counter is read as sides when estimating untracked pages, until an earlier day shows that it counts sheets", () => {
  const rows = [row(day + 10, 10, { sheets: 5 }), row(2 * day + 10, 10, { sheets: 5 })];
  assert.deepEqual(pagesOf({ stretches: [move(2 * day, 25)] }, rows), [0, 15]);
  assert.deepEqual(pagesOf({ stretches: [move(day, 5), move(2 * day, 25)] }, rows), [0, 20]);
});

test("a printer counter that lags is not reported as untracked printing, and jobs before its first reading are ignored", () => {
  const rows = [row(day + 10, 10, { sheets: 5 })];
  const halves = [move(day, 5), move(day + minute, 5)];
  assert.deepEqual(
    pagesOf({ stretches: [{ ...move(day, 10), until: day + 2 * minute }], moves: halves }, rows),
    [0, 0],
  );
  assert.deepEqual(pagesOf({ stretches: [move(day + minute, 10)] }, rows), [0, 0]);
  assert.deepEqual(
    pagesOf({ stretches: [move(day + minute, 20)], watchedSince: day + minute }, rows),
    [20, 0],
  );
});

test("copies and received faxes account for a printer's counter increase, but scans and sent faxes do not", () => {
  const rows = [
    row(day + 2 * minute, 6, { service: "copy", user: "ann", impressionsColor: 2 }),
    row(day + 3 * minute, 3, { service: "fax" }),
    row(day + 3 * minute, 8, { service: "fax", user: "ann" }),
    row(day + 3 * minute, 8, { service: "fax", review: "copied-by-nobody" }),
    row(day + 3 * minute, 9, { service: "scan", user: "ann" }),
    row(2 * day + 5 * minute, 40, { service: "copy", user: "bob" }),
  ];
  assert.deepEqual(compare({ stretches: [move(day, 6 + 3 + 30 + 20, 5), move(2 * day, 10)] }, rows), [
    { pages: 20, color: 3 },
    { pages: 0, color: 0 },
  ]);
});

test("another box's cover sheets and a stopped job's pages are not reported as printing that bypassed the box", () => {
  const rows = [
    row(day + 1, 2, { coverSheetAt: "there" }),
    row(day + 2, 2, { coverSheetAt: box }),
    row(day + 3, 0, { expected: 6, review: "stopped-without-count" }),
    row(day + 4, 1, { expected: 50 }),
  ];
  assert.deepEqual(pagesOf({ stretches: [move(day, 3 + 2 + 6 + 1 + 20)] }, rows), [20, 0]);
});

test("a driver's blank back pages and jobs of unknown length are not reported as printing that bypassed the box", () => {
  const rows = [
    row(day + 10, 3, { sheets: 2 }),
    row(day + minute + 10, 3, { sheets: 2 }),
    row(day + 2 * minute + 10, 9, { sheets: 6, blankBacks: "drawn" }),
    row(day + 3 * minute + 10, 1, { uncounted: true }),
    row(day + 3 * minute + 20, 1, { uncounted: true }),
  ];
  const moves = [3, 3, 12, 70, 20].map((pages, i) => move(day + i * minute, pages));
  assert.deepEqual(
    pagesOf({ stretches: [{ since: day, until: day + 5 * minute, pages: 108, color: 0 }], moves }, rows),
    [20, 0],
  );
});

test("a PIN-locked job collected at the printer a day later is not reported as printing that bypassed the box", () => {
  const rows = [
    row(day - 60 * minute, 4, { lockedPrint: true }),
    row(day + 60 * minute, 6, { lockedPrint: true }),
  ];
  assert.deepEqual(pagesOf({ stretches: [move(day, 4), move(2 * day, 26)] }, rows), [0, 20]);
});
