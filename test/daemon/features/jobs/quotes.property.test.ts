// Compares the prices that the portal, a terminal, a visitor's page and the trial show with real releases, on
// sites with random credit, quotas, budgets, rules, rights, hours and printers.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, JobId, PrinterName } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { printersForJob } from "#features/jobs/job-printers.ts";
import { quoteJobs } from "#features/jobs/job-quotes.ts";
import { judgeTogether } from "#features/jobs/rerouting/judgement.ts";
import type { JobsContext } from "#features/jobs/service.ts";
import { computeVisitBill } from "#features/people/visit-bill.ts";
import { answerPriceQueries } from "#features/terminals/terminal-prices.ts";
import { keys } from "#state/storage/keys.ts";
import { copyOf, coreOf, createRandomSite } from "#test/daemon/state/jobs/random-school.ts";
import {
  changeAmelie,
  person,
  sendJob,
  setQuota,
  tryRelease,
} from "#test/daemon/state/limits/counted-jobs.ts";
import { createPicker } from "#test/daemon/state/picker.ts";
import { amelie, operator as by, createSchool, hall } from "#test/daemon/state/school.ts";
import type { World } from "#test/daemon/state/world.ts";
import { isSweep } from "#test/runner/sweeps.ts";

function* listSites() {
  for (let seed = 1; seed <= (isSweep ? 3_000 : 150); seed++) {
    const pick = createPicker(seed);
    const world = createRandomSite(pick);
    const documents = [1, 2, 3].map(() => [pick(1, 2, 5, 9), pick(0, 0, 1, 3)] as const);
    const ids = documents.map(([mono, color], n) => sendJob(world, mono, color, { id: `j${n}` as JobId }));
    yield { world, ids, documents, seed: `seed ${seed}` };
  }
}

/** Returns a copy of the site in which Amélie has paid this much more. */
function afterPaying(world: World, amount = 0): World {
  const copy = copyOf(world);
  const payment = { id: "c-due" as CommandId, user: amelie, amount: money(amount), reason: "cash" };
  if (amount > 0) copy.must({ name: "top-up", by, ...payment });
  return copy;
}

interface Shown {
  readonly id: string;
  readonly price?: number;
  readonly effect?: string;
}

/** Releases the jobs as they were shown, and lists the refusals. */
const releaseAll = (world: World, printer: string, jobs: readonly Shown[]): string[] =>
  jobs.flatMap(({ id, price = 0, effect = "none" }) => {
    const outcome = tryRelease(world, id as JobId, {
      printer: printer as PrinterName,
      shown: money(price),
      effect,
    });
    return isRefusal(outcome) ? outcome.refused : [];
  });

function quoteTogether(world: World, ids: readonly JobId[]) {
  const { accounting, box, currency, zone } = coreOf(world);
  const context = {
    accounting,
    box,
    currency,
    zone,
    locks: { of: () => undefined },
    printers: { conditions: () => [] },
  };
  const refs = ids.map((id) => ({ id }));
  return finishAtOnce(quoteJobs(context as unknown as JobsContext, amelie, refs, "en"));
}

test("the portal and the trial offer a print exactly where its release succeeds, at the price that is reserved", () => {
  const seen = new Set<string | undefined>();
  for (const { world, ids, documents, seed } of listSites()) {
    const [id, [mono, colorPages]] = [ids[0] as JobId, documents[0] as readonly [number, number]];
    const core = coreOf(world);
    for (const place of printersForJob(core, world.get(keys.job(id)) as Job, "en", [])) {
      const [refused] = releaseAll(copyOf(world), place.printer, [{ ...place, id }]);
      assert.equal(refused === undefined, !(place.sentence ?? place.lacks ?? place.approval), seed);
      const printer = place.printer as PrinterName;
      const document = {
        pages: mono + colorPages,
        colorPages,
        size: "a4",
        sides: "one-sided",
        copies: 1,
      } as const;
      const trial = core.accounting.query({ name: "try-release", user: amelie, printer, document });
      assert.equal(trial?.refusal === undefined, refused === undefined, seed);
      const listed = core.accounting.query({ name: "quote", job: id, printer });
      assert.equal(isRefusal(listed) ? undefined : listed.total, place.price, seed);
      seen.add(refused);
    }
  }
  for (const code of [
    undefined,
    "account-limit-reached",
    "printer-closed",
    "quota-reached",
    "rule-approval-needed",
  ])
    assert.ok(seen.has(code), code);
});

test("several documents print at their shown prices once the missing amount is paid, and not for less", () => {
  let short = 0;
  for (const { world, ids, seed } of listSites())
    for (const { printer, jobs, refused = [], printable } of quoteTogether(world, ids)) {
      const { missing, covered = [] } = printable;
      const offered = jobs.filter((job) => !refused.some(({ id }) => id === job.id));
      assert.deepEqual(releaseAll(afterPaying(world, missing), printer, offered), [], seed);
      if (missing === undefined) continue;
      short++;
      assert.notDeepEqual(releaseAll(afterPaying(world, missing - 1), printer, offered), [], seed);
      const part = offered.filter(({ id }) => covered.includes(id as JobId));
      assert.deepEqual(releaseAll(copyOf(world), printer, part), [], seed);
    }
  assert.ok(short > 20);
});

test("whoever pays what a visitor's bill says is due gets its documents for its total", () => {
  for (const { world, ids, seed } of listSites()) {
    const bill = computeVisitBill(coreOf(world), world.get(keys.user(amelie)) as User);
    const paid = afterPaying(world, bill.due);
    const printer = (bill.printer ?? hall) as PrinterName;
    const prices = ids.flatMap((id) => {
      const outcome = tryRelease(paid, id, { printer });
      return isRefusal(outcome) ? [] : outcome.quote.total;
    });
    assert.deepEqual([prices.length, sumBy(prices, Number)], [bill.documents, bill.total], seed);
  }
});

test("a terminal asks for enough money, also if some of the documents print unpaid", () => {
  let asked = 0;
  for (const { world, ids, seed } of listSites()) {
    const queries = ids.map((job, place) => ({
      job,
      printer: hall,
      ticket: plainTicket,
      together: { place },
    }));
    const answers = finishAtOnce(answerPriceQueries(coreOf(world).accounting, queries, () => undefined));
    const rows = answers.flatMap(({ answer }, n) =>
      isRefusal(answer) ? [] : { job: ids[n] as JobId, ...answer },
    );
    if (rows.length === 0) continue;
    asked++;
    const credit = answers.find((each) => each.credit !== undefined)?.credit ?? 0;
    const due = sumBy(rows, ({ total, purse }) => (purse ? 0 : total)) - credit;
    const tried = copyOf(world);
    const fitting = ids.filter((id) => !isRefusal(tryRelease(tried, id, { printer: hall })));
    const paid = afterPaying(world, due);
    for (const { job, total } of rows.toSorted((a, b) => +fitting.includes(b.job) - +fitting.includes(a.job)))
      assert.ok(!isRefusal(tryRelease(paid, job, { printer: hall, shown: total })), seed);
  }
  assert.ok(asked > 10, `${asked} sites`);
});

test("a plan to reroute keeps back the jobs that their release would refuse, one after another", () => {
  const seen = new Set<string>();
  for (const { world, ids, seed } of listSites()) {
    const core = coreOf(world);
    const judged = ids.flatMap((id) => {
      const job = world.get(keys.job(id)) as Job;
      const quote = core.accounting.query({ name: "quote", job: id, printer: hall });
      if (isRefusal(quote)) return [];
      return { job, judgement: { consent: { quote, maxPrice: quote.total }, queue: job.queue, quote } };
    });
    const planned = finishAtOnce(judgeTogether(core, judged, hall));
    for (const [n, { job, judgement }] of planned.entries()) {
      const code = isRefusal(judgement) ? judgement.refused : judgement === "dearer" ? judgement : "sent";
      seen.add(code);
      if (code === "dearer") {
        const tried = tryRelease(copyOf(world), job.id, { printer: hall });
        assert.ok(isRefusal(tried) || tried.quote.total > (judged[n]?.judgement.quote.total ?? 0), seed);
        continue;
      }
      const outcome = tryRelease(world, job.id, { printer: hall });
      assert.equal(isRefusal(outcome) ? outcome.refused : "sent", code, seed);
    }
  }
  for (const code of ["sent", "account-limit-reached", "quota-reached"]) assert.ok(seen.has(code), code);
});

test("three offered pages count once for two documents of five and two pages that wait for credit", () => {
  const world = createSchool(money(0));
  setQuota(world, person, { pages: 3 }, { offered: { beyond: "credit" } });
  const [place] = quoteTogether(world, [
    sendJob(world, 5, 0, { id: "j1" as JobId }),
    sendJob(world, 2, 0, { id: "j2" as JobId }),
  ]);
  assert.deepEqual([place?.printable.total, place?.printable.missing], [2_000, 2_000]);
});

test("a printer is marked as forbidden if its user may not print there, but not if only colour is refused", () => {
  for (const [ticks, expected] of [
    [{ print: false }, true],
    [{ "print-color": false }, undefined],
  ] as const) {
    const world = createSchool();
    changeAmelie(world, { groups: ["pupils"] });
    world.must({ name: "set-right", by, group: "pupils", printer: hall, ticks });
    const job = world.get(keys.job(sendJob(world, 0, 1))) as Job;
    const [place] = printersForJob(coreOf(world), job, "en", [], [hall]);
    assert.deepEqual([place?.price, place?.forbidden], [undefined, expected]);
  }
});
