// Prices the same pages in every place that names a price, on random price profiles, and compares the figures.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Core } from "#core.ts";
import type { JobId, OrderId } from "#domain/ids.ts";
import { forEachAmount, type Prices, quoteFirstImpressions } from "#domain/jobs/charges/price.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { estimateOrderPrice } from "#domain/jobs/print-room-order.ts";
import { tryRule as tryRuleOnRows } from "#domain/limits/rule-trial.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { priceUnbookedPages } from "#features/copiers/allowed-functions.ts";
import { tryRule } from "#features/who-may-what/rule-trial.ts";
import { defaultPrice } from "#state/decide/jobs/price-profiles.ts";
import { previousRelease } from "#state/feature-levels.ts";
import { LowestPrices } from "#state/prices/lowest-prices.ts";
import { keys, type Meta } from "#state/storage/keys.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { changeAmelie, print, release, sendJob, settle } from "../limits/counted-jobs.ts";
import { createPicker, type Pick } from "../picker.ts";
import { addCopier, library, makeCopies } from "../printers/copier-fixtures.ts";
import { amelie, asAmelie, operator as by, colorCapabilities, createSchool, hall } from "../school.ts";
import type { World } from "../world.ts";
import { coreOf } from "./random-school.ts";

/** The odd figures make every rounding show. */
const drawPrices = (pick: Pick): Required<Prices> => ({
  mono: money(pick(0, 195, 333, 500)),
  color: money(pick(1_001, 2_000)),
  sizes: { a3: 1_750 },
  tariff: pick({}, { "a3.color": money(7_000) }),
  largeFormat: { by: "area", mono: money(40_000), color: money(120_000) },
  duplex: pick(1_000, 875),
  ...forEachAmount(() => money(pick(0, 0, 55, 3_000))),
  finishes: { fold: money(200) },
  paperTypes: { cardstock: money(1_000) },
  copier: { scan: money(pick(0, 111)) },
  groups: pick({}, { pupils: 333 }, { pupils: 1_255 }),
  vat: pick(0, 200),
});

function* listSchools() {
  for (let seed = 1; seed <= (isSweep ? 2_000 : 60); seed++) {
    const pick = createPicker(seed);
    const world = createSchool(money(9_000_000));
    const prices = drawPrices(pick);
    world.must({ name: "set-price", by, profile: { name: defaultPrice, ...prices } });
    world.must({ name: "report-printer", by, printer: hall, capabilities: colorCapabilities });
    world.must(addCopier());
    changeAmelie(world, { groups: ["pupils"] });
    if (pick(false, false, false, true))
      world.must({ name: "set-right", by, group: "pupils", ticks: { free: true } });
    const hasRule = pick(false, false, true);
    const rules = [{ id: "r", when: {}, action: { do: "price", permille: 777 } }] as const;
    if (hasRule) world.must({ name: "set-rules", by, zone: "UTC", rules });
    yield { world, prices, hasRule, mono: pick(1, 3, 7, 120), color: pick(0, 1, 5), seed: `seed ${seed}` };
  }
}

const listEndings = ({ rows }: World): JobRow[] => rows.filter((row) => row.kind === "job");

function chargePrint(world: World, mono: number, color: number): number | undefined {
  print(world, mono, color);
  return listEndings(world).at(-1)?.charged;
}

function estimateOrder(world: World, job: JobId): number {
  const room = { open: true, papers: [], bindings: [] };
  const wish = { copies: 1, due: "2026-01-09", note: "" };
  world.must({ name: "set-print-room", by, room });
  world.must({ name: "place-order", by: asAmelie, user: amelie, order: "o1" as OrderId, job, wish });
  const quote = coreOf(world).accounting.query({ name: "quote", job });
  assert.ok(!isRefusal(quote));
  return estimateOrderPrice(quote, wish, room).total;
}

test("the quote, the trial, an order's estimate, the reservation and the charge of a print agree", () => {
  for (const { world, mono, color, seed } of listSchools()) {
    const job = sendJob(world, mono, color);
    const { accounting } = coreOf(world);
    const quote = accounting.query({ name: "quote", job, printer: hall });
    assert.ok(!isRefusal(quote), seed);
    const document = {
      pages: mono + color,
      colorPages: color,
      size: "a4",
      sides: "one-sided",
      copies: 1,
    } as const;
    const trial = accounting.query({ name: "try-release", user: amelie, printer: hall, document })?.quote
      ?.total;
    const id = release(world, job);
    const reserved = (world.get(keys.reservation(id)) as Reservation).holds[0]?.amount;
    settle(world, id, mono + color);
    const charged = listEndings(world).at(-1)?.charged;
    const order = estimateOrder(world, sendJob(world, mono, color));
    assert.deepEqual([trial, reserved, charged, order], Array(4).fill(quote.total), seed);
  }
});

test("whoever has the right to print for free pays nothing, whatever the profile", () => {
  for (const { world, mono, color, seed } of listSchools()) {
    world.must({ name: "set-right", by, group: "pupils", ticks: { free: true } });
    assert.equal(chargePrint(world, mono, color), 0, seed);
  }
});

test("no sides of a print cost nothing, and more sides never cost less", () => {
  for (const { world, mono, color, seed } of listSchools()) {
    const id = release(world, sendJob(world, mono, color));
    const { facts, ticket, profile, quote } = world.get(keys.reservation(id)) as Reservation;
    const totals = Array.from(
      { length: mono + color + 1 },
      (_, sides) => quoteFirstImpressions(facts, ticket, profile, sides).total,
    );
    assert.deepEqual([totals[0], totals.at(-1)], [0, quote.total], seed);
    assert.deepEqual(
      totals,
      totals.toSorted((a, b) => a - b),
      seed,
    );
  }
});

test("a print costs what its parts cost, apart from rounding", () => {
  const hint =
    'A price now depends on the length of a job. "A new rule of price" in docs/money.md lists the code that adds up parts.';
  for (const { world, mono, color, seed } of listSchools()) {
    const whole = chargePrint(world, 3 * mono, 3 * color) ?? 0;
    const third = chargePrint(world, mono, color) ?? 0;
    // Each of a price's few lines is rounded by itself.
    assert.ok(Math.abs(whole - 3 * third) <= 10, `${seed}: ${whole} for three times ${third}. ${hint}`);
  }
});

test("the portal's price of a page, and the one that the forecast of a cut uses, are what a page is charged", () => {
  for (const { world, hasRule, seed } of listSchools()) {
    const shown = coreOf(world).accounting.query({ name: "own-prices", user: amelie })?.get(hall);
    const charged = chargePrint(world, 1, 0);
    assert.equal(shown && shown.mono + shown.sheet, charged, seed);
    if (!hasRule) assert.equal(new LowestPrices(world.reader).find(["pupils"]), charged, seed);
  }
});

test("a rule's dry run saves what the same print in black would have saved", async () => {
  for (const { world, hasRule, mono, color, seed } of listSchools()) {
    // A dry run tries its rule alone.
    if (hasRule) continue;
    const inColor = chargePrint(world, mono, color) ?? 0;
    const books = partial<Core["books"]>({
      ruleTrial: async (query) => tryRuleOnRows(query, listEndings(world)),
    });
    const { accounting, zone, currency } = coreOf(world);
    const mailer = partial<Core["mailer"]>({ isSetUp: false });
    const core = partial<Core>({
      accounting,
      zone,
      currency,
      books,
      mailer,
      scope: undefined,
      clock: new ManualClock(world.now),
    });
    const { saved } = await tryRule(core, { id: "grey", when: {}, action: { do: "black" } }, "en");
    assert.equal(saved.amount, inColor - (chargePrint(world, mono + color, 0) ?? 0), seed);
  }
});

test("a copier's running total is what the run is charged, and copies cost as prints without their paper", () => {
  for (const { world, prices, mono, color, seed } of listSchools()) {
    const copies = makeCopies("copies", mono, color);
    const { accounting } = coreOf(world);
    const terms = accounting.query({
      name: "copier-terms",
      copier: library,
      user: amelie,
      run: copies.sides,
    });
    assert.ok(terms, seed);
    const priceRun = (service: "copy" | "scan", colored: number): number =>
      priceUnbookedPages([{ service, mono, color: colored, at: world.now }], terms).cost;
    const { charged } = world.must(copies);
    assert.equal(priceRun("copy", color), charged, seed);
    const scan = accounting.query({ name: "scan-price", copier: library, user: amelie, pages: mono });
    const scanned = world.must({ ...makeCopies("scans", mono), service: "scan" }).charged;
    assert.deepEqual([priceRun("scan", 0), scan.price], [scanned, scanned], seed);
    if (prices.sheet === zero) assert.equal(chargePrint(world, mono, color), charged, seed);
  }
});

test("until every box is updated, a profile takes only the prices that the previous release charges", () => {
  const released =
    "mono color sizes tariff largeFormat duplex sheet finishing finishes paperTypes copier groups vat";
  const world = createSchool();
  const meta = { ...(world.get(keys.meta) as Meta), level: previousRelease.level };
  world.apply(new Map([[keys.meta, meta]]));
  const last: Pick = (...choices) => choices.at(-1) as (typeof choices)[number];
  const taken = Object.entries(drawPrices(last)).filter(
    ([field, value]) =>
      !isRefusal(world.execute({ name: "set-price", by, profile: { name: defaultPrice, [field]: value } })),
  );
  assert.deepEqual(taken.map(([field]) => field).sort(), released.split(" ").sort());
});
