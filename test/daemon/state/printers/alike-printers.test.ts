// A job is decided once for each kind of printer. The answers have to be those of deciding at every printer.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PrinterName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Rule } from "#domain/limits/print-rule.ts";
import { money } from "#domain/money/money.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { sendSizedJob } from "../jobs/sized-jobs.ts";
import { changeAmelie, sendJob } from "../limits/counted-jobs.ts";
import { operator as by, colorCapabilities, createSchool, hall } from "../school.ts";
import type { World } from "../world.ts";

type Pick = <T>(...choices: readonly T[]) => T;

function createPicker(seed: number): Pick {
  let state = seed * 7_919;
  return (...choices) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return choices[Math.floor((state / 2 ** 32) * choices.length)] as (typeof choices)[number];
  };
}

const nameOf = (n: number) => `p${n}` as PrinterName;

/** Adds printers like the hall's to the job's queue. */
function addPrinters(world: World, job: JobId, changes: readonly Partial<Printer>[]): readonly PrinterName[] {
  for (const [n, { capabilities: _, ...change }] of changes.entries())
    world.must({
      name: "set-printer",
      by,
      ...change,
      printer: nameOf(n),
      uri: `folder:/paper/${n}`,
    } as Command<"set-printer">);
  for (const [n, { capabilities = colorCapabilities }] of changes.entries())
    world.must({
      name: "report-printer",
      by,
      printer: nameOf(n),
      capabilities: { ...capabilities, askedAt: n },
    });
  const queue = world.get(keys.queue((world.get(keys.job(job)) as Job).queue)) as Queue;
  const printers = changes.map((_, n) => nameOf(n));
  world.must({ name: "set-queue", by, queue: { ...queue, printers }, makeDefault: true });
  return printers;
}

const toReader = (world: World, onRead: (key: string) => void = () => undefined): StateReader =>
  ({
    get: (key: string) => {
      onRead(key);
      return world.get(key);
    },
    scan: world.scan.bind(world),
    at: world.now,
    today: world.now,
    jobs: { job: (id: JobId) => world.get(keys.job(id)) },
  }) as unknown as StateReader;

const explain = (state: StateReader, job: JobId, printers: readonly PrinterName[]) =>
  answerQuery({ name: "explain-releases", jobs: [{ job, printers }], depth: "verdict" }, state).flat();

function setRandomLimits(world: World, pick: Pick, printers: readonly PrinterName[]): void {
  const ticks = () =>
    pick({ print: false }, { "print-color": "never" } as const, { free: true }, { print: true });
  for (const group of ["*", "club", "others"]) {
    const place = pick({}, { printer: pick(...printers) }, { printerGroup: "library" });
    if (pick(true, true, false)) world.must({ name: "set-right", by, group, ticks: ticks(), ...place });
  }
  const rules = ["a", "b"].map(
    (id): Rule => ({
      id,
      when: pick({}, { color: true }, { printers: [pick(...printers), pick(...printers)] }),
      action: pick<Rule["action"]>(
        { do: "black" },
        { do: "confidential" },
        { do: "price", permille: 500 },
        { do: pick("suggest", "redirect"), printer: pick(...printers) },
        { do: "ask" },
      ),
    }),
  );
  world.must({ name: "set-rules", by, zone: "UTC", rules: rules.slice(pick(0, 1, 2)) });
}

test("a job checked once for a set of identical printers gets the same result as when checked for each of them", () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= 60; seed++) {
    const pick = createPicker(seed);
    const world = createSchool(money(pick(0, 90_000, 90_000)));
    changeAmelie(world, { groups: ["club"] });
    const job = sendJob(world, pick(1, 4), pick(0, 1));
    const change = (n: number): Partial<Printer> => ({
      ...pick({}, { title: `Room ${n}` }),
      ...pick({}, { groups: ["library"] }),
      ...pick<Partial<Printer>>(
        {},
        {},
        { cleared: true },
        { open: { zone: "UTC", hours: [{ from: "00:00", to: "00:01", days: [7] }] } },
        { capabilities: { ...colorCapabilities, formats: ["text/plain"] } },
      ),
    });
    const printers = addPrinters(
      world,
      job,
      Array.from({ length: 16 }, (_, n) => change(n)),
    );
    setRandomLimits(world, pick, printers);
    const state = toReader(world);
    const asked = [...printers, hall];
    const together = explain(state, job, asked);
    assert.deepEqual(
      together,
      asked.flatMap((printer) => explain(state, job, [printer])),
      `seed ${seed}`,
    );
    for (const { refusal } of together) seen.add(refusal?.refused ?? "allowed");
    const quotes = printers.map((printer) => answerQuery({ name: "quote", job, printer }, state));
    const [cheapest] = quotes
      .flatMap((each) => (isRefusal(each) ? [] : [each]))
      .sort((a, b) => a.total - b.total);
    assert.deepEqual(answerQuery({ name: "quote", job }, state), cheapest ?? quotes.at(-1), `seed ${seed}`);
  }
  for (const code of [
    "allowed",
    "right-missing",
    "printer-closed",
    "printer-not-cleared",
    "document-format-not-supported",
  ])
    assert.ok(seen.has(code), code);
});

test("a waiting plan is priced at the plotter, not at the cheaper printer that would shrink it", () => {
  const { world, capabilities } = sendSizedJob({ pages: [[594, 841]], mode: "pull" });
  const job = "j1" as JobId;
  const plotter = { ...capabilities, media: ["iso_a1_594x841mm"] };
  addPrinters(world, job, [{ capabilities }, { capabilities: plotter }]);
  const state: StateReader = { ...toReader(world), engines: ["rasters", "ghostscript"] };
  const [shrunk, plotted] = [0, 1].map((n) => answerQuery({ name: "quote", job, printer: nameOf(n) }, state));
  assert.partialDeepStrictEqual([shrunk, plotted], [{ total: 500, asksSize: true }, { total: 1000 }]);
  assert.deepEqual(answerQuery({ name: "quote", job }, state), plotted);
});

test("pricing a job takes no more work for 200 printers than for 20, if only their rooms and notes differ", () => {
  const countPricings = (printerCount: number): number => {
    const world = createSchool(money(90_000));
    const job = sendJob(world, 2, 0);
    const printers = addPrinters(
      world,
      job,
      Array.from({ length: printerCount }, (_, n) => ({ place: `Room ${n}`, comment: `Contract ${n}` })),
    );
    let pricings = 0;
    const state = toReader(world, (key) => void (pricings += Number(key.startsWith("/q/price/"))));
    assert.equal(explain(state, job, printers).filter(({ quote }) => quote).length, printerCount);
    answerQuery({ name: "quote", job }, state);
    return pricings;
  };
  assert.equal(countPricings(200), countPricings(20));
});
