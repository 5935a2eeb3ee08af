// Tests the comparison of invoices with readings: above all, that an honest invoice is never accused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money, zero } from "#domain/money/money.ts";
import type { MeterReading } from "#domain/printers/meter-reading.ts";
import { checkPrices } from "#features/leases/rules/invoice-prices.ts";
import { a3Rules, type Invoice, type LeaseTerms } from "#features/leases/rules/lease.ts";
import { describeAccount } from "#features/leases/words/lease-sentences.ts";
import { fc } from "#test/runner/properties.ts";
import { dailyReadings, keepAccount, midnightOf, quarter, readingOn, terms } from "./lease-fixture.ts";

const tooMany = { color: { clicks: 4_210 } };

function check(
  billed: Partial<Invoice>,
  readings: readonly MeterReading[] = dailyReadings,
  own: Partial<LeaseTerms> = {},
) {
  const [checked] = keepAccount([{ ...quarter, ...billed }], readings, own).checks;
  const { verdict, counters, amount, doubts } = checked ?? assert.fail();
  const { least, most, excess } = counters[0] ?? assert.fail();
  return { verdict, counted: [least, most], excess, amount, doubts };
}

test("a lease invoice that bills 340 pages too many is overcharged by 13.09, counting only pages above the included volume", () => {
  assert.deepEqual(check(tooMany), {
    verdict: "over",
    counted: [3_870, 3_870],
    excess: 340,
    amount: 130_900,
    doubts: [],
  });
  assert.equal(check(tooMany, dailyReadings, { colorIncluded: 4_000 }).amount, 210 * 385);
  assert.equal(check(tooMany, dailyReadings, { colorIncluded: 5_000 }).amount, 0);
  assert.deepEqual(check(tooMany, dailyReadings, { colorIncluded: 4_210 }).doubts, ["minimum"]);
  assert.deepEqual(
    [3_869, 3_870, 3_956, 3_957].map((clicks) => check({ color: { clicks } }).verdict),
    ["under", "agrees", "unproven", "over"],
  );
});

test("without meter readings on a lease invoice's first and last days, the pages printed are given as a range or as unknown", () => {
  assert.deepEqual(check(tooMany, [-2, 1, 89, 91].map(readingOn)), {
    verdict: "over",
    counted: [88 * 43, 93 * 43],
    excess: 211,
    amount: 211 * 385,
    doubts: ["gap"],
  });
  for (const [days, doubts] of [
    [[1, 90], ["no-start"]],
    [[0, 89], ["no-end"]],
    [[], ["no-start", "no-end"]],
    [[-9, 90], ["gap"]],
  ] as const)
    assert.partialDeepStrictEqual(check(tooMany, days.map(readingOn)), {
      verdict: "unproven",
      excess: 0,
      doubts,
    });
  const atNoon = { ...readingOn(0), at: midnightOf(quarter.from) + 12 * 3_600_000 };
  assert.deepEqual(check(tooMany, [atNoon, readingOn(90)]).doubts, ["no-start"]);
});

test("replacing a printer's board during the billing period makes its page count unknown", () => {
  const changedOn = (day: string) =>
    dailyReadings.map((each) => (each.day < day ? each : { ...each, serial: "NEW" }));
  assert.deepEqual(check(tooMany, changedOn("2025-02-10")), {
    verdict: "unproven",
    counted: [89 * 43, undefined],
    excess: 0,
    amount: 0,
    doubts: ["break"],
  });
  assert.equal(check(tooMany, changedOn("2025-04-04")).verdict, "over");
});

test("a lease invoice that includes pages left unbilled earlier is not flagged as overbilling", () => {
  const from = (oldIndex: number) =>
    check({ color: { clicks: 4_210, oldIndex, newIndex: oldIndex + 4_210 } });
  assert.partialDeepStrictEqual(from(34_702 - 340), { verdict: "unproven", doubts: ["earlier-index"] });
  assert.equal(from(34_702 - 40).excess, 300);
});

test("extra pages on a lease invoice that equal the A3 pages printed are accepted if the lease bills A3 as two pages", () => {
  const withA3 = [
    { ...readingOn(0), colorLarge: 10 },
    { ...readingOn(90), colorLarge: 350 },
  ];
  assert.deepEqual(
    a3Rules.map((a3) => check(tooMany, withA3, { a3 }).verdict),
    ["over", "agrees", "above", "above"],
  );
  assert.partialDeepStrictEqual(check(tooMany, dailyReadings, { a3: "two" }), {
    verdict: "above",
    doubts: ["no-a3"],
  });
  const standard = dailyReadings.map((each) => ({ ...each, source: "standard" }));
  assert.deepEqual(check(tooMany, standard, { a3: "two-in-counter" }).counted, [3_870, 7_740]);
  const totals = dailyReadings.map(({ black: _black, color: _color, ...rest }) => rest);
  assert.equal(check(tooMany, totals).verdict, "unproven");
  assert.deepEqual(check({ black: { clicks: 28_660 }, ...tooMany }, totals), {
    verdict: "over",
    counted: [30_870, 30_870],
    excess: 2_000,
    amount: 77_000,
    doubts: ["no-color"],
  });
});

test("gaps, resets and other meter problems never get a correct invoice flagged as overbilling", async () => {
  const rarely = fc.integer({ min: 0, max: 24 }).map((n) => n === 12);
  const day = fc.record({
    black: fc.nat(900),
    color: fc.nat(200),
    large: fc.nat(50),
    read: fc.constantFrom("midnight", "midnight", "evening", "never"),
    isReset: rarely,
    isReplaced: rarely,
  });
  const days = fc.array(day, { minLength: 16, maxLength: 16 });
  let caught = 0;
  await fc.assert(
    fc.property(days, fc.constantFrom(...a3Rules), fc.nat(2), (life, a3, detail) => {
      let counters = { black: 500_000, color: 90_000, colorLarge: 7_000 };
      let serial = "A";
      let wasReset = false;
      const made = { black: 0, color: 0 };
      const readings: MeterReading[] = [];
      for (const [n, { black, color, large, read, isReset, isReplaced }] of life.entries()) {
        const { black: _black, color: _color, ...base } = dailyReadings[n + 2] ?? assert.fail();
        const take = (hours: number): number => {
          const reported = [{}, { color: counters.color }, { ...counters, blackLarge: 0 }][detail];
          return readings.push({
            ...base,
            at: base.at + hours * 3_600_000,
            serial,
            total: counters.black + counters.color,
            ...reported,
          });
        };
        if (read === "midnight") take(0);
        counters.black += black;
        counters.color += color + large * (a3 === "two-in-counter" ? 2 : 1);
        counters.colorLarge += large;
        if (base.day >= quarter.from && base.day <= "2025-01-10") {
          made.black += black;
          made.color += color + large * (a3 === "one" ? 1 : 2);
        }
        if (read === "evening") take(20);
        // No reading can reveal a second reset that the counters outrun before they are read again.
        if (!isReplaced && (!isReset || wasReset)) continue;
        counters = { black: 0, color: 0, colorLarge: 0 };
        wasReset = true;
        if (isReplaced) serial += "A";
      }
      const judge = (extra: number) =>
        check(
          { to: "2025-01-10", black: { clicks: made.black }, color: { clicks: made.color + extra } },
          readings,
          { a3 },
        ).verdict;
      assert.match(judge(0), /agrees|unproven|above/);
      if (judge(50_000) === "over") caught++;
    }),
    { numRuns: 500 },
  );
  assert.ok(caught > 20, "a dishonest invoice is found in the lives without a break");
});

test("if a lease invoice starts from the printer's own meter reading, double-counted A3 does not excuse extra billed pages", () => {
  const judge = (oldIndex: number, readings: readonly MeterReading[], difference = 4_210) =>
    check({ color: { clicks: 4_210, oldIndex, newIndex: oldIndex + difference } }, readings, { a3: "two" });
  const withA3 = dailyReadings.map((each, n) => ({ ...each, colorLarge: 7_000 + 4 * n }));
  for (const readings of [dailyReadings, withA3]) {
    assert.partialDeepStrictEqual(judge(34_702, readings), { verdict: "over", counted: [3_870, 3_870] });
    assert.notEqual(judge(34_702 + 7_020, readings).verdict, "over", "the index includes them");
    assert.notEqual(judge(34_702, readings, 3_870).verdict, "over", "they are added to the difference");
  }
  const firstA3 = dailyReadings.map((each, n) => ({ ...each, colorLarge: n < 50 ? 0 : 340 }));
  assert.equal(judge(34_702, firstA3).verdict, "agrees");
  const young = dailyReadings.map((each) => ({
    ...each,
    color: each.color - 34_000,
    total: each.total - 34_000,
  }));
  assert.equal(judge(702, young).verdict, "above");
  const offAtNight = dailyReadings.map((each) => ({ ...each, at: each.at + 8 * 3_600_000 }));
  assert.partialDeepStrictEqual(judge(34_702, offAtNight), { verdict: "over", counted: [3_827, 3_913] });
});

test("a monochrome printer's sheet counter is not used to dispute an invoice for sides", () => {
  const sheets = dailyReadings.map(
    (each) => ({ ...each, total: each.black, color: 0, source: "standard", unit: "sheets" }) as const,
  );
  assert.partialDeepStrictEqual(check({ black: { clicks: 40_000 } }, sheets), {
    verdict: "unproven",
    doubts: ["sheets"],
  });
});

test("if a lease has no A3 terms, no refund is claimed for extra billed pages that A3 could explain", () => {
  const judge = (clicks: number, readings: readonly MeterReading[] = dailyReadings) =>
    check({ color: { clicks } }, readings, { a3: "unstated" });
  assert.deepEqual(
    [3_800, 3_870, 3_950, 4_000, 4_210, 9_000].map((clicks) => judge(clicks).verdict),
    ["under", "agrees", "unproven", "above", "above", "over"],
  );
  assert.deepEqual([judge(3_870).doubts, judge(4_210).amount], [[], 0]);
  const withA3 = dailyReadings.map((each, n) => ({ ...each, colorLarge: n }));
  assert.deepEqual([judge(3_870, withA3).verdict, judge(4_210, withA3).excess], ["agrees", 250]);
  const atNoon = [0, 90].map(readingOn).map((each) => ({ ...each, at: each.at + 12 * 3_600_000 }));
  assert.deepEqual(
    [3_900, 4_210].map((clicks) => judge(clicks, atNoon).verdict),
    ["unproven", "above"],
  );
  assert.deepEqual(
    [4_210, 9_000].map((clicks) => judge(clicks, atNoon).doubts.includes("a3-unstated")),
    [true, false],
    "A3 is no reason for more than twice the count",
  );
});

test("a lease's running account is headed by its doubtful invoices while no amount is proven", () => {
  const account = { counters: [], rent: { billed: 0, due: 0 }, missing: [], amount: 0 };
  const doubtful = { verdict: "above", count: 1, amount: 0 } as const;
  assert.deepEqual(describeAccount("fr", "EUR", account, doubtful), ["1 facture à éclaircir"]);
  assert.deepEqual(describeAccount("fr", "EUR", account, undefined), [
    "Rien à réclamer sur ce qui a pu être vérifié.",
  ]);
});

test("if a lease invoice has both a wrong price and a wrong page count, the refund claimed is the amount billed minus due", () => {
  const at = (price: number, own: Partial<LeaseTerms> = {}) =>
    check({ ...tooMany, colorPerThousand: money(price) }, dailyReadings, own).amount;
  assert.equal(at(420_000), 4_210 * 420 - 3_870 * 385);
  assert.equal(at(420_000, { colorIncluded: 4_000 }), 210 * 420);
  assert.equal(at(300_000), 340 * 300);
  assert.equal(at(420_000, { colorPerThousand: zero }), 340 * 420);
});

test("rent on a lease invoice above what the lease sets for the same period is flagged, unless that period is unclear", () => {
  assert.equal(check({ color: { clicks: 3_870 }, rent: money(2 * terms.rent) }).verdict, "unproven");
  const days = (rentFrom: string, rentTo: string) => ({ rentFrom, rentTo });
  for (const [euros, invoice, own, verdict, excess] of [
    [450, {}, {}, "agrees", 0],
    [480, { to: "2025-03-27" }, {}, "over", 30],
    [400, {}, {}, "under", 0],
    [900, {}, {}, "unproven", 0],
    [1_350, {}, { rentPeriod: "month" }, "agrees", 0],
    [480, {}, { rentPeriod: "month" }, "unproven", 0],
    [450, {}, { rent: zero }, "unproven", 0],
    [450, days("2025-04-01", "2025-04-30"), {}, "over", 300],
    [85, days("2025-03-15", "2025-03-31"), {}, "agrees", 0],
    [450, days("2029-01-01", "2029-03-31"), {}, "unproven", 0],
  ] as const) {
    const [rent] = checkPrices(
      { ...quarter, ...tooMany, ...invoice, rent: money(euros * 10_000) },
      { ...terms, ...own },
      { black: 0, color: 0 },
    );
    assert.deepEqual([euros, rent?.verdict, rent?.amount], [euros, verdict, excess * 10_000]);
  }
});

test("a page count read over IPP, which may omit photocopies, can confirm a lease invoice but never dispute it", () => {
  const readings = dailyReadings.map((each) => ({ ...each, source: "ipp" }));
  assert.equal(check({ color: { clicks: 3_870 } }, readings).verdict, "agrees");
  assert.partialDeepStrictEqual(check(tooMany, readings), {
    verdict: "above",
    amount: 0,
    doubts: ["prints-only"],
  });
});

test("no refund is claimed for pages that the lease's yearly included volume may still cover", () => {
  // 200 days of the lease's year, with 8,600 colour pages, come before the invoice.
  const readings = [readingOn(-200), ...dailyReadings];
  const judge = (colorIncluded: number, billed: Partial<Invoice> = tooMany, starts = readingOn(-200).day) =>
    check(billed, readings, { starts, colorIncluded, includedPeriod: "year" });
  assert.partialDeepStrictEqual(judge(14_000), { verdict: "over", excess: 340, amount: 0 });
  assert.equal(judge(14_000, { ...tooMany, colorPerThousand: money(420_000) }).amount, 0);
  assert.equal(judge(12_700).amount, 110 * 385);
  assert.equal(judge(8_000).amount, 340 * 385);
  assert.equal(judge(8_000, tooMany, "2024-02-01").amount, 0, "a new year begins within the invoice");
});

test("a lease invoice's page price is checked against that period's price, or the higher one if it changed mid-period", () => {
  const judge = (until: string, billed: Partial<Invoice>) => {
    const revised = {
      rent: money(4_800_000),
      colorPerThousand: money(420_000),
      earlierPrices: [{ ...terms, until }],
    };
    const { verdict, amount } = check({ color: { clicks: 3_870 }, ...billed }, dailyReadings, revised);
    return [verdict, amount];
  };
  const newPrice = { colorPerThousand: money(420_000) };
  assert.deepEqual(judge("2025-03-31", newPrice), ["over", 3_870 * 35]);
  assert.deepEqual(judge("2025-02-15", newPrice), ["unproven", 0]);
  assert.deepEqual(judge("2025-01-02", newPrice), ["agrees", 0]);
  assert.deepEqual(judge("2025-02-15", { colorPerThousand: money(430_000) }), ["over", 3_870 * 10]);
  const rent = money(4_800_000);
  assert.deepEqual(judge("2025-03-31", { rent: terms.rent }), ["agrees", 0]);
  assert.deepEqual(judge("2025-04-04", { rent }), ["unproven", 0]);
  assert.deepEqual(judge("2025-03-31", { rent, rentFrom: "2025-04-01", rentTo: "2025-06-30" }), [
    "agrees",
    0,
  ]);
  assert.deepEqual(judge("2025-06-30", { rent }), ["over", 300_000]);
});
