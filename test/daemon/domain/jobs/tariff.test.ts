// Tests price profiles that have a price for each size, colour and side.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import {
  quoteCheapestImpressions,
  quoteCopies,
  quoteDocument,
  type UserPrices,
} from "#domain/jobs/charges/price.ts";
import { listTariffKeys } from "#domain/jobs/charges/size-price.ts";
import { packCounts, plainTicket, type Tally } from "#domain/jobs/document.ts";
import type { SizeClass } from "#domain/jobs/paper/paper-size.ts";
import { money } from "#domain/money/money.ts";
import { fc } from "#test/runner/properties.ts";

const factsOf = (sides: Tally) => ({ pages: packCounts(sides), copiesInside: 1, engine: "" });
const twoSided = { ...plainTicket, sides: "two-sided-long-edge" } as const;

const school: UserPrices = {
  name: "school" as PriceName,
  mono: money(500),
  color: money(3000),
  sizes: { a3: 2000 },
  duplex: 900,
  tariff: { "a3.color": money(5000), "a4.mono.duplex": money(400) },
};

test("a side costs its own price, else A4's times its factor, else the dearest smaller size's", () => {
  const priceOf = (size: SizeClass, color: boolean) =>
    [plainTicket, twoSided].map(
      (ticket) => quoteDocument(factsOf([{ size, color, count: 2 }]), ticket, school).total / 2,
    );
  for (const [size, black, color] of [
    ["a4", [500, 400], [3000, 2700]],
    ["letter", [500, 400], [3000, 2700]],
    ["a3", [1000, 800], [5000, 4500]],
    ["ledger", [1000, 800], [5000, 4500]],
    ["a1", [1000, 800], [5000, 4500]],
  ] as const)
    assert.deepEqual([priceOf(size, false), priceOf(size, true)], [black, color], size);
});

test("copies follow the tariff unless they have a price of their own, and scans never do", () => {
  const poster = [{ size: "a3", color: true, count: 1 }] as const;
  const priceOf = (service: "copy" | "scan", copier = {}) =>
    quoteCopies(service, poster, { ...school, copier }).total;
  assert.deepEqual(
    [priceOf("copy"), priceOf("copy", { mono: 100 }), priceOf("copy", { color: 2000 }), priceOf("scan")],
    [5000, 5000, 4000, 0],
  );
});

const sizes = ["a5", "a4", "a3"] as const;
const anySides = fc.array(
  fc.record({ size: fc.constantFrom(...sizes), color: fc.boolean(), count: fc.integer({ min: 2, max: 9 }) }),
  { minLength: 1, maxLength: 6 },
);
const anyPrice = fc.nat(9000).map(money);
const anyFullTariff = fc.record(
  Object.fromEntries(sizes.flatMap(listTariffKeys).map((key) => [key, anyPrice])),
);

test("with a full tariff, prints, copies and stopped prints cost the sum of its prices, whatever the factors", async () => {
  await fc.assert(
    fc.property(anySides, anyFullTariff, fc.boolean(), fc.nat(54), (sides, tariff, isDuplex, stop) => {
      const prices = { ...school, tariff };
      const listPrices = (suffix: string): number[] =>
        sides.flatMap(({ size, color, count }) => {
          const ink = color ? "color" : "mono";
          return Array(count).fill(tariff[`${size}.${ink}${suffix}`] ?? school[ink]);
        });
      const sum = (some: readonly number[]): number => some.reduce((a, b) => a + b, 0);
      const each = listPrices(isDuplex ? ".duplex" : "").sort((a, b) => a - b);
      const [facts, ticket] = [factsOf(sides), isDuplex ? twoSided : plainTicket];
      const printed = Math.min(stop, each.length);
      assert.equal(quoteDocument(facts, ticket, prices).total, sum(each));
      assert.equal(
        quoteCheapestImpressions(facts, ticket, prices, printed).total,
        sum(each.slice(0, printed)),
      );
      assert.equal(quoteCopies("copy", sides, prices).total, sum(listPrices("")));
    }),
  );
});

test("in a tariff Letter costs the base price, even where a smaller size is dearer", () => {
  const letter = factsOf([{ size: "letter", color: false, count: 2 }]);
  const priceOf = (prices: UserPrices) => quoteDocument(letter, twoSided, prices).total / 2;
  const plain = { name: school.name, mono: money(500), color: money(3000), sizes: {} };
  assert.equal(priceOf({ ...plain, tariff: { "a4.mono.duplex": money(700), "a5.mono": money(800) } }), 700);
  assert.equal(priceOf({ ...plain, sizes: { a5: 1600 } }), 800);
});
