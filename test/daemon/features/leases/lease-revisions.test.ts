// Tests which prices of a lease hold on which days.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "#domain/money/money.ts";
import type { LeasePrices, LeaseTerms } from "#features/leases/rules/lease.ts";
import { revisePrices, splitByRevision } from "#features/leases/rules/lease-revisions.ts";

const pricesAt = (rent: number): LeasePrices => ({
  rent: money(rent),
  rentPeriod: "month",
  blackPerThousand: money(5),
  colorPerThousand: money(50),
});
const terms: LeaseTerms = {
  ...pricesAt(30),
  lessor: "",
  reference: "",
  machine: "",
  starts: "2026-01-01",
  ends: "2026-12-31",
  noticeMonths: 3,
  endSettled: false,
  blackIncluded: 0,
  colorIncluded: 0,
  includedPeriod: "month",
  a3: "one",
  ream: money(0),
  vat: 0,
  earlierPrices: [
    { until: "2026-03-31", ...pricesAt(10) },
    { until: "2026-06-30", ...pricesAt(20) },
  ],
};

test("a period is cut after the last day of each price", () => {
  const split = (from: string, to: string): string[] =>
    splitByRevision(terms, { from, to }).map((span) => `${span.from} ${span.to} ${span.terms.rent}`);
  assert.deepEqual(split("2026-03-31", "2026-07-01"), [
    "2026-03-31 2026-03-31 10",
    "2026-04-01 2026-06-30 20",
    "2026-07-01 2026-07-01 30",
  ]);
  assert.deepEqual(split("2026-04-01", "2026-06-30"), ["2026-04-01 2026-06-30 20"]);
  assert.deepEqual(split("2026-04-01", "2026-04-02"), ["2026-04-01 2026-04-02 20"]);
});

test("a new rent holds until the next revision, and a revision that changes nothing goes", () => {
  for (const [from, rent, earlier, latest] of [
    ["2026-01-01", 15, { "03-31": 15, "06-30": 20 }, 30],
    ["2026-03-31", 15, { "03-30": 10, "03-31": 15, "06-30": 20 }, 30],
    ["2026-04-01", 10, { "06-30": 10 }, 30],
    ["2026-09-01", 40, { "03-31": 10, "06-30": 20, "08-31": 30 }, 40],
  ] as const) {
    const earlierPrices = Object.entries(earlier).map(([day, then]) => ({
      until: `2026-${day}`,
      ...pricesAt(then),
    }));
    assert.deepEqual(revisePrices(terms, from, { rent: money(rent) }), {
      ...pricesAt(latest),
      earlierPrices,
    });
  }
});
