// Tests prices against other products' published examples, and properties that hold for any document.

import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import {
  type PriceProfile,
  pricesAt,
  pricesFor,
  quoteCheapestImpressions,
  quoteDocument,
  quoteFirstImpressions,
} from "#domain/jobs/charges/price.ts";
import { listTariffKeys } from "#domain/jobs/charges/size-price.ts";
import {
  impressionsInCopy,
  impressionsOfCopy,
  type PackedFacts,
  packFacts,
  plainTicket,
  type Ticket,
} from "#domain/jobs/document.ts";
import { finishings } from "#domain/jobs/options/finishings.ts";
import { applyPermille, money, showMoney } from "#domain/money/money.ts";
import { parseMoney } from "#test/daemon/domain/money/parse-money.ts";
import { readProcessorMs } from "#test/fakes/clock.ts";
import { fc } from "#test/runner/properties.ts";

const profile = (mono: string, color: string, sizes = {}): PriceProfile => ({
  name: "p" as PriceName,
  mono: parseMoney(mono) ?? money(0),
  color: parseMoney(color) ?? money(0),
  sizes,
});
const pages = (...kinds: string[]): PackedFacts =>
  packFacts({
    pages: kinds.map((kind) => ({ color: kind.includes("c"), size: kind.includes("3") ? "a3" : "a4" })),
    copiesInside: 1,
    engine: "test",
  });

test("one colour page in 21 is priced as one colour and twenty black", () => {
  const facts = pages(...Array.from({ length: 21 }, (_, i) => (i === 7 ? "c" : "k")));
  const priced = quoteDocument(facts, plainTicket, profile("0.05", "0.20"));
  assert.deepEqual([priced.impressions, priced.impressionsColor, priced.total], [21, 1, 12_000]);
});

test("five colour pages at 0.50 and five black at 0.20 cost exactly 3.50", () => {
  assert.equal(
    quoteDocument(pages(..."cccckkkkkc"), plainTicket, profile("0.20", "0.50")).total,
    parseMoney("3.50"),
  );
});

test("an absurdly high price still gives a valid amount for any job", () => {
  const absurd = {
    ...profile("1000000000", "1000000000", { a3: 100_000 }),
    sheet: money(1e13),
    finishing: money(1e13),
  };
  const ticket = { ...plainTicket, copies: 999, finishing: "staple" } as const;
  const thick = pages(...Array.from({ length: 20_000 }, (_, i) => (i % 2 ? "c3" : "k")));
  for (const one of [absurd, { ...absurd, group: { name: "guests", permille: 100_000 } }])
    assert.ok(
      money(1_000 * quoteDocument(thick, ticket, one).total) >= 1e15,
      "dearer than anybody can pay, and a thousand of them have a sum",
    );
});

test("A3 costs double where the price list says so, and an unlisted paper size costs as A4", () => {
  assert.equal(
    quoteDocument(pages("k3", "k"), plainTicket, profile("0.05", "0.20", { a3: 2000 })).total,
    parseMoney("0.15"),
  );
  assert.equal(
    quoteDocument(pages("k3", "k"), plainTicket, profile("0.05", "0.20")).total,
    parseMoney("0.10"),
  );
});

test("black and white turns every impression black; duplex halves the sheets, not the impressions", () => {
  const ticket: Ticket = { ...plainTicket, color: "monochrome", sides: "two-sided-long-edge", copies: 2 };
  const priced = quoteDocument(pages("c", "c", "k"), ticket, profile("0.05", "0.20"));
  assert.deepEqual(
    [priced.total, priced.impressions, priced.impressionsColor, priced.sheets],
    [3000, 6, 0, 4],
  );
});

test("side and sheet prices add up: one colour page costs 0.1000, two on one sheet 0.1950", () => {
  const prices = { ...profile("0.02", "0.0950"), sheet: money(50) };
  const [one, two] = [pages("c"), pages("c", "c")].map((facts) =>
    quoteDocument(facts, { ...plainTicket, sides: "two-sided-long-edge" }, prices),
  );
  assert.deepEqual([one?.total, two?.total], [parseMoney("0.1000"), parseMoney("0.1950")]);
  assert.deepEqual(two?.lines.at(-1), {
    color: false,
    size: "other",
    impressions: 0,
    unitPrice: 50,
    permille: 1000,
    sheets: 1,
    amount: 50,
  });
  assert.equal(
    quoteDocument(pages("c", "c"), plainTicket, prices).total,
    parseMoney("0.2000"),
    "on two sheets",
  );
});

test("a 10 % duplex discount does not apply to a page alone on its sheet", () => {
  const prices = { ...profile("0.05", "0.20", { a3: 2000 }), duplex: 900 };
  const total = (facts: PackedFacts, sides: Ticket["sides"]) =>
    quoteDocument(facts, { ...plainTicket, sides }, prices).total;
  assert.equal(total(pages("k", "k3"), "two-sided-long-edge"), parseMoney("0.1350"));
  assert.equal(total(pages("k", "k3"), "one-sided"), parseMoney("0.15"));
  assert.equal(total(pages("k"), "two-sided-long-edge"), parseMoney("0.05"));
});

test("a scheduled price fully replaces the previous one at its start time", () => {
  const now = { ...profile("0.05", "0.20"), duplex: 900 };
  const dated = { ...now, next: { mono: money(600), color: money(2500), sizes: {}, from: 1_000 } };
  assert.deepEqual(pricesAt(dated, 999), now);
  assert.deepEqual(pricesAt(dated, 1_000), { name: now.name, version: 2, mono: 600, color: 2500, sizes: {} });
});

test("with group rates of 100 %, 50 % and 200 %, ten pages at 0.05 cost a student 0.50, staff 0.25 and a visitor 1.00", () => {
  const profiled = { ...profile("0.05", "0.20"), groups: { student: 1000, staff: 500, visitor: 2000 } };
  const ten = pages(..."kkkkkkkkkk");
  const paidBy = (...groups: string[]) => quoteDocument(ten, plainTicket, pricesFor(profiled, 0, groups));
  const totals = [paidBy("student"), paidBy("staff"), paidBy("visitor"), paidBy(), paidBy("chess")].map(
    ({ total }) => total,
  );
  assert.deepEqual(totals, [5000, 2500, 10_000, 5000, 5000]);
  const explained = {
    color: false,
    size: "other",
    impressions: 0,
    unitPrice: 5000,
    permille: 500,
    group: "staff",
    amount: -2500,
  };
  assert.deepEqual(paidBy("staff").lines.slice(1), [explained]);
  assert.equal(paidBy("student").lines.length, 1, "who pays what everybody pays reads nothing of groups");
  assert.equal(paidBy("visitor", "Staff").total, 2500, "of several the cheapest, however it is written");
  assert.equal(
    paidBy("visitor", "chess").total,
    10_000,
    "a group without a share of its own makes nothing cheaper",
  );
});

test("stapling and punching are charged per copy, and partial or one-sheet copies are not stapled", () => {
  const prices = { ...profile("0.05", "0.20"), finishing: money(200) };
  const finished = (kinds: string, ticket: Partial<Ticket>) =>
    quoteDocument(pages(...kinds), { ...plainTicket, ...ticket }, prices);
  const three = finished("kk", { copies: 3, finishing: "staple-punch" });
  assert.equal(three.total, parseMoney("0.36"));
  const line = {
    color: false,
    size: "other",
    impressions: 0,
    unitPrice: 200,
    permille: 1000,
    finished: 3,
    amount: 600,
  };
  assert.deepEqual(three.lines.at(-1), line);
  assert.equal(finished("kk", { copies: 3 }).total, parseMoney("0.30"), "loose sheets");
  assert.equal(
    finished("kk", { finishing: "staple", sides: "two-sided-long-edge" }).total,
    parseMoney("0.10"),
    "one sheet",
  );
  assert.equal(finished("k", { finishing: "punch" }).total, parseMoney("0.07"));
  const ticket: Ticket = { ...plainTicket, copies: 3, finishing: "staple" };
  const sets = (priceOf: typeof quoteFirstImpressions, k: number) =>
    priceOf(pages("k", "k"), ticket, prices, k).lines.find((each) => each.finished)?.finished ?? 0;
  assert.deepEqual(
    [0, 1, 2, 3, 4, 5, 6].map((k) => sets(quoteFirstImpressions, k)),
    [0, 0, 1, 1, 2, 2, 3],
  );
  const inAnyOrder = [0, 1, 2, 3, 4, 5, 6].map((k) => sets(quoteCheapestImpressions, k));
  assert.deepEqual(inAnyOrder, [0, 0, 0, 0, 1, 2, 3], "three sides may be the first page of each");
});

test("two pages on one side cost one impression, in colour if either is", () => {
  const priced = quoteDocument(
    pages("k", "c", "k", "k", "k"),
    { ...plainTicket, numberUp: 2 },
    profile("0.05", "0.20"),
  );
  assert.deepEqual([priced.impressions, priced.impressionsColor], [3, 1]);
});

test("only the pages asked for are priced", () => {
  const priced = quoteDocument(
    pages("c", "k", "k", "c"),
    { ...plainTicket, pageRanges: [[2, 3]] },
    profile("0.05", "0.20"),
  );
  assert.deepEqual([priced.impressions, priced.total], [2, 1000]);
});

test("overlapping or unordered page ranges count each page once", async () => {
  const facts = pages(..."ckkckckkkkc");
  const range = fc.tuple(fc.integer({ min: -2, max: 14 }), fc.integer({ min: -2, max: 14 }));
  await fc.assert(
    fc.property(fc.array(range, { maxLength: 6 }), fc.constantFrom(1, 2, 4), (pageRanges, numberUp) => {
      const ticket: Ticket = { ...plainTicket, numberUp, pageRanges };
      const chosen = [...facts.pages].filter((_, i) =>
        pageRanges.some(([from, to]) => i + 1 >= from && i + 1 <= to),
      );
      const sides = Math.ceil(chosen.length / numberUp);
      const { impressions, impressionsColor } = quoteDocument(facts, ticket, profile("0.05", "0.20"));
      const made = impressionsOfCopy(facts, ticket);
      assert.deepEqual([impressionsInCopy(facts, ticket), made.length, impressions], [sides, sides, sides]);
      assert.equal(impressionsColor, made.filter(({ color }) => color).length);
    }),
  );
});

test("500 long documents with 200 page ranges each are priced quickly", () => {
  const pageRanges = Array.from({ length: 200 }, (_, i) => [i * 100 + 1, i * 100 + 100] as const);
  const books = Array.from({ length: 500 }, () =>
    packFacts({ pages: Array(20_000).fill({ color: false, size: "a4" }), copiesInside: 1, engine: "" }),
  );
  const ticket: Ticket = { ...plainTicket, pageRanges };
  const timed = (act: (facts: PackedFacts) => void): number => {
    const before = readProcessorMs();
    for (const book of books) act(book);
    return readProcessorMs() - before;
  };
  const listed = timed((facts) => assert.equal(impressionsInCopy(facts, ticket), 20_000));
  for (const facts of books) quoteDocument(facts, ticket, profile("0.05", "0.20"));
  const priced = timed((facts) =>
    assert.equal(quoteDocument(facts, { ...ticket }, profile("0.05", "0.20")).impressions, 20_000),
  );
  assert.ok(listed < 1_500 && priced < 1_500, `listed in ${listed} ms, priced again in ${priced} ms`);
});

test("a percentage of a price is rounded half up, once", () => {
  assert.equal(applyPermille(money(195), 500), 98);
  assert.equal(applyPermille(money(-195), 500), -97);
  assert.equal(applyPermille(money(1), 499), 0);
});

test("amounts are parsed and formatted without loss", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: -1_000_000_000_000, max: 1_000_000_000_000 }), (amount) => {
      assert.equal(parseMoney(showMoney(money(amount))), amount);
    }),
  );
  for (const bad of ["", "1e3", "0.00001", "12 €", "--1", "1.", "Infinity", "1,2,3"])
    assert.equal(parseMoney(bad), undefined, bad);
  assert.throws(() => money(0.5));
});

const anyFacts = fc
  .array(fc.constantFrom("k", "c", "k3", "c3"), { minLength: 1, maxLength: 12 })
  .map((kinds) => pages(...kinds));
const anyTicket = fc.record({
  copies: fc.integer({ min: 1, max: 5 }),
  sides: fc.constantFrom("one-sided" as const, "two-sided-long-edge" as const),
  color: fc.constantFrom("auto" as const, "monochrome" as const),
  numberUp: fc.constantFrom(1, 2, 4),
  finishing: fc.constantFrom(...finishings),
});
const anyPrices = {
  mono: fc.nat(5000),
  color: fc.nat(5000),
  a3: fc.nat(4000),
  duplex: fc.integer({ min: 1, max: 1000 }),
  sheet: fc.nat(200),
  finishing: fc.nat(500),
  tariff: fc.dictionary(
    fc.constantFrom(...listTariffKeys("a4"), ...listTariffKeys("a3")),
    fc.nat(9000).map(money),
  ),
};
const anyProfile = fc.record(anyPrices).map(({ mono, color, a3, duplex, sheet, finishing, tariff }) => ({
  name: "p" as PriceName,
  mono: money(mono),
  color: money(color),
  sizes: { a3 },
  tariff,
  duplex,
  sheet: money(sheet),
  finishing: money(finishing),
}));

test("a group pays its percentage of the standard price, rounded once, also for partial prints", async () => {
  await fc.assert(
    fc.property(
      anyFacts,
      anyTicket,
      anyProfile,
      fc.nat(3000),
      fc.nat(60),
      (facts, ticket, prices, permille, sides) => {
        const own = pricesFor({ ...prices, groups: { staff: permille } }, 0, ["staff"]);
        const k = Math.min(sides, quoteDocument(facts, ticket, prices).impressions);
        for (const priceOf of [quoteFirstImpressions, quoteCheapestImpressions]) {
          const all = priceOf(facts, ticket, prices, k);
          const theirs = priceOf(facts, ticket, own, k);
          assert.equal(theirs.total, Math.floor((all.total * permille + 500) / 1000));
          assert.equal(
            theirs.total,
            theirs.lines.reduce((sum, { amount }) => sum + amount, 0),
          );
          assert.deepEqual([theirs.impressions, theirs.sheets], [all.impressions, all.sheets]);
        }
      },
    ),
  );
});

test("the price of a partial print never falls as more sides are printed, and reaches the quoted price with the last side", async () => {
  await fc.assert(
    fc.property(anyFacts, anyTicket, anyProfile, (facts, ticket, prices) => {
      const whole = quoteDocument(facts, ticket, prices);
      let before = 0;
      for (let k = 0; k <= whole.impressions; k++) {
        const part = quoteFirstImpressions(facts, ticket, prices, k);
        assert.equal(part.impressions, k);
        assert.ok(part.total >= before && part.sheets <= whole.sheets);
        const cheapest = quoteCheapestImpressions(facts, ticket, prices, k);
        assert.ok(
          cheapest.total <= part.total + cheapest.lines.length,
          "the cheapest are no dearer than the first, but for one rounding a line",
        );
        before = part.total;
      }
      assert.deepEqual(quoteFirstImpressions(facts, ticket, prices, whole.impressions), whole);
    }),
    { numRuns: 500 },
  );
});
