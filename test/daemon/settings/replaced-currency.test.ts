// Tests that a box says so when the site's currency replaces the one in its own settings file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatOwnSettings } from "#config/index.ts";
import { dayMs } from "#domain/time-units.ts";
import { checkSharedSettings } from "#features/diagnosis/findings/settings.ts";
import { Site, type TestBox } from "./site-fixture.ts";

const findingsAt = ({ shared, config }: TestBox, now: number) => [
  ...checkSharedSettings(
    { sharedSettings: shared, currency: config.currency, clock: { now: () => now } },
    "en",
  ),
];

test("a joining box's other currency is a finding at every box for a week, also after a restart", async () => {
  using site = new Site();
  const a = await site.start("a");
  const b = await site.start("b", { role: "observer", own: "currency: CHF" });
  assert.equal(b.config.currency, "EUR");
  await site.start("b", { role: "observer" });
  assert.partialDeepStrictEqual(findingsAt(a, site.world.now), [
    { code: "currency-replaced", facts: { name: "b", own: "CHF", currency: "EUR" } },
  ]);
  assert.deepEqual(findingsAt(a, site.world.now + 7 * dayMs), []);
});

test("a currency that was edited by hand is a finding, and one that is only out of date is not", async () => {
  using site = new Site();
  const [a, b] = [await site.start("a"), await site.start("b")];
  await a.set({ currency: "GBP" });
  await site.settle();
  await a.set({ currency: "EUR" });
  const { own } = (await site.start(b.id)).settings;
  assert.deepEqual(findingsAt(a, site.world.now), []);
  await site.start(b.id, { own: formatOwnSettings({ ...own, values: { currency: "CHF" } }) });
  assert.partialDeepStrictEqual(findingsAt(a, site.world.now), [{ facts: { own: "CHF" } }]);
});
