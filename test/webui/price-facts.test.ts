// Tests how the console compares two versions of a price profile.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadPlainModule, type TestWords, words } from "./plain-modules.ts";

const prices = {
  mono: 500,
  color: 2_000,
  sizes: { a3: 2_000, a5: 500 },
  duplex: 1_000,
  sheet: 0,
  finishing: 200,
  finishes: {},
  paperTypes: {},
  copier: {},
  groups: { staff: 500 },
  vat: 200,
};
type Prices = typeof prices;

interface PriceFacts {
  findChangedPrices(current: Prices, previous: Prices): object;
  comparePrices(
    words: TestWords,
    mine: Prices,
    theirs: Prices,
  ): Record<"label" | "mine" | "theirs", string>[];
}
const load = (): Promise<PriceFacts> => loadPlainModule("admin/printers/prices/price-facts.ts");

test("the price form sends only the prices and size factors that changed, also to zero", async () => {
  const { findChangedPrices } = await load();
  assert.deepEqual(findChangedPrices(structuredClone(prices), prices), { sizes: {} });
  assert.deepEqual(findChangedPrices({ ...prices, mono: 0, sizes: { a3: 1_500, a5: 500 } }, prices), {
    mono: 0,
    sizes: { a3: 1_500 },
  });
});

test("a comparison of two price profiles shows each difference under its own label", async () => {
  const { comparePrices } = await load();
  const other = { ...prices, color: 3_000, copier: { mono: 0 }, groups: { staff: 0 }, vat: 55 };
  assert.deepEqual(
    comparePrices(words, prices, other).filter(({ mine, theirs }) => mine !== theirs),
    [
      { label: words.say("admin.price.color"), mine: "€0.20", theirs: "€0.30" },
      { label: words.say("admin.price.copier.mono"), mine: "", theirs: "€0.00" },
      { label: words.say("admin.price.groups"), mine: "staff × 0.5", theirs: "staff × 0" },
      { label: words.say("admin.price.vat"), mine: "20 %", theirs: "5.5 %" },
    ],
  );
});
