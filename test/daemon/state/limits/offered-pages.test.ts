// Tests quotas that offer pages: what is offered, what is paid or refused beyond them, jams and refunds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type JobId, type PriceName, userAccount } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Quota } from "#domain/limits/quota.ts";
import type { Account } from "#domain/money/account.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { priceRelease } from "#state/decide/jobs/payer-and-print-checks.ts";
import { keys } from "#state/storage/keys.ts";
import type { TimedReader } from "#state/storage/transaction-view.ts";
import { amelie, createSchool, hall, operator } from "../school.ts";
import type { World } from "../world.ts";
import {
  changeAmelie,
  formatQuotaUsage,
  group,
  person,
  physics,
  print,
  refund,
  release,
  sendJob,
  setQuota,
  settle,
  tryRelease,
} from "./counted-jobs.ts";

const thenPaid = { offered: { beyond: "credit" } } as const;
const thenRefused = { offered: { beyond: "refuse" } } as const;
const credit = 50_000;

/** Amélie has 5.00. A side costs 0.05, or 0.20 in colour. */
function offering(limits: Quota["limits"], more: Partial<Quota> = thenPaid, balance = credit): World {
  const world = createSchool(money(balance));
  setQuota(world, person, limits, more);
  return world;
}

const paid = (world: World): number =>
  credit - (world.get(keys.account(userAccount(amelie))) as Account).balance;
const jobRow = (world: World): JobRow | undefined => world.rows.findLast((row) => row.kind === "job");
const ticket = (change: Partial<Ticket>) => ({ ticket: { ...plainTicket, ...change } });

function quote(world: World, id: JobId): Quote {
  const job = world.get(keys.job(id)) as Job;
  const priced = priceRelease(
    { get: world.get.bind(world), at: world.now, today: world.now } as TimedReader,
    job,
    hall,
    job.ticket,
  );
  assert.ok(!isRefusal(priced));
  return priced.quote;
}

test("with 100 free pages a month, a pupil without credit prints 100 pages, and page 101 is refused", () => {
  const world = offering({ pages: 100 }, thenRefused, 0);
  print(world, 38);
  assert.deepEqual(quote(world, sendJob(world, 2)).offered, {
    use: { pages: 2, sheets: 2, color: 0, amount: 1000 },
    left: { pages: 62 },
  });
  assert.deepEqual([jobRow(world)?.charged, jobRow(world)?.offered?.amount], [0, 19_000]);
  print(world, 60, 2);
  assert.deepEqual(
    tryRelease(world, sendJob(world, 1)),
    refuse("quota-reached", {
      owner: "user",
      unit: "pages",
      span: "month",
      missing: 1,
      pages: 0,
      renews: "2026-02-01",
    }),
  );
  assert.deepEqual(
    world.rows.filter(({ kind }) => kind === "charge"),
    [],
  );
});

test("the page after 100 free ones is charged at the shown price, if the quota allows paying", () => {
  const world = offering({ pages: 100 });
  print(world, 98);
  const job = sendJob(world, 2, 1);
  const { total, offered } = quote(world, job);
  assert.deepEqual([total, offered?.use.pages, offered?.beyond], [2000, 2, "credit"]);
  assert.deepEqual(tryRelease(world, job, { shown: zero }), refuse("price-changed", { total }));
  settle(world, release(world, job), 3);
  assert.equal(paid(world), 2000);
  assert.equal(formatQuotaUsage(world, person), "100/100 pages a month");
  const charge = world.rows.find((row): row is MoneyRow => row.kind === "charge");
  assert.deepEqual(
    charge?.lines?.map(({ amount }) => amount),
    [1000, 2000, -1000],
  );
});

test("a quota of 20 free colour pages needs no credit, while black pages are charged", () => {
  const poor = offering({ color: 20 }, thenRefused, 0);
  print(poor, 0, 20);
  assert.equal(formatQuotaUsage(poor, person), "20/20 color a month");
  const world = offering({ color: 20 }, thenRefused);
  print(world, 3, 2);
  assert.equal(paid(world), 1500);
});

test("a colour side is charged once either the free-page or the free-colour quota is used up, and then reduces neither", () => {
  const world = offering({ pages: 6, color: 1 });
  settle(world, release(world, sendJob(world, 1, 2, ticket({ copies: 2 }))), 6);
  assert.deepEqual(
    [paid(world), formatQuotaUsage(world, person)],
    [6000, "3/6 pages a month, 1/1 color a month"],
  );
  const full = offering({ pages: 2, color: 5 });
  print(full, 2, 1);
  assert.deepEqual(
    [paid(full), formatQuotaUsage(full, person)],
    [2000, "2/2 pages a month, 0/5 color a month"],
  );
});

test("a job cut short by a jam uses the user's free pages first, and only printed sides beyond them are charged", () => {
  for (const [printed, due, used] of [
    [3, 0, 3],
    [5, 0, 5],
    [7, 2500, 5],
  ] as const) {
    const world = offering({ pages: 5 });
    settle(world, release(world, sendJob(world, 6, 2)), printed);
    assert.deepEqual([paid(world), formatQuotaUsage(world, person)], [due, `${used}/5 pages a month`]);
  }
});

test("after a jam in a job of several copies, the user pays the lowest price consistent with the printer's page count", () => {
  const world = offering({ color: 20 });
  settle(world, release(world, sendJob(world, 1, 1, ticket({ copies: 10 }))), 10);
  assert.deepEqual([paid(world), formatQuotaUsage(world, person)], [2500, "5/20 color a month"]);
});

test("a duplex sheet within a quota of free sheets costs nothing: neither its two sides nor its paper are charged", () => {
  const world = offering({ pages: 3 }, { ...thenPaid, sheets: true });
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, sheet: money(100) },
  });
  settle(world, release(world, sendJob(world, 3, 0, ticket({ sides: "two-sided-long-edge", copies: 2 }))), 6);
  assert.deepEqual([paid(world), formatQuotaUsage(world, person)], [600, "3/3 sheets a month"]);
  assert.deepEqual(jobRow(world)?.offered, { pages: 5, sheets: 3, color: 0, amount: 2800 });
});

test("a free quota expressed in money covers whole printed sides for as long as their price fits into it", () => {
  const world = offering({ amount: 3200 });
  settle(world, release(world, sendJob(world, 1, 2, ticket({ copies: 2 }))), 6);
  assert.deepEqual([paid(world), formatQuotaUsage(world, person)], [6000, "3000/3200 amount a month"]);
});

test("free pages reserved by a running print cannot be used twice", () => {
  const world = offering({ pages: 5 });
  release(world, sendJob(world, 4));
  assert.equal(quote(world, sendJob(world, 4)).total, 1500);
});

test("a user pays for pages once their department's free pages run out, even with free pages of their own left", () => {
  const world = offering({ pages: 10 });
  changeAmelie(world, { department: physics.name });
  setQuota(world, physics, { pages: 4 }, thenPaid);
  print(world, 6);
  assert.deepEqual(
    [paid(world), formatQuotaUsage(world, person), formatQuotaUsage(world, physics)],
    [1000, "4/10 pages a month", "4/4 pages a month"],
  );
  setQuota(world, physics, { amount: 4000 });
  print(world, 2);
  assert.deepEqual([paid(world), formatQuotaUsage(world, physics)], [1000, "4000/4000 amount a month"]);
  assert.ok(isRefusal(tryRelease(world, sendJob(world, 1))));
});

test("of a user's and a department's free-page quotas, the one that runs out first decides if extra pages may be bought", () => {
  const isAllowed = (own: number, shared: number): boolean => {
    const world = offering({ pages: own }, thenRefused);
    changeAmelie(world, { department: physics.name });
    setQuota(world, physics, { pages: shared }, thenPaid);
    return !isRefusal(tryRelease(world, sendJob(world, 7)));
  };
  assert.deepEqual([isAllowed(5, 3), isAllowed(3, 5), isAllowed(3, 3)], [true, false, false]);
});

test("a user in several groups gets the largest free quota, and may buy extra pages if any group allows it", () => {
  const world = createSchool();
  changeAmelie(world, { groups: ["a", "b", "c"] });
  setQuota(world, group("a"), { pages: 500 });
  setQuota(world, group("b"), { pages: 5 }, thenRefused);
  setQuota(world, group("c"), { pages: 2 }, thenPaid);
  print(world, 6);
  assert.deepEqual([paid(world), formatQuotaUsage(world, person)], [500, "5/5 pages a month"]);
});

test("a refund returns paid pages as money and free pages as pages", () => {
  for (const [amount, pages, due, used] of [
    [1500, undefined, 0, 0],
    [500, undefined, 1000, 5],
    [1500, 3, 0, 5],
    [1500, 4, 0, 4],
    [0, 2, 1500, 3],
  ] as const) {
    const world = offering({ pages: 5 });
    assert.ok(!isRefusal(refund(world, print(world, 8), amount, pages === undefined ? {} : { pages })));
    assert.deepEqual([paid(world), formatQuotaUsage(world, person)], [due, `${used}/5 pages a month`]);
  }
  const world = offering({ pages: 5 });
  const wholly = print(world, 4);
  assert.ok(isRefusal(refund(world, wholly, 500)));
  assert.ok(!isRefusal(refund(world, wholly, 0, { pages: 4 })));
  assert.deepEqual([paid(world), formatQuotaUsage(world, person)], [0, "0/5 pages a month"]);
});

test("when a free-colour quota is extended to all pages, black pages that the user already paid for are not deducted from it", () => {
  const world = offering({ color: 20 });
  print(world, 30, 2);
  setQuota(world, person, { pages: 100, color: 20, amount: money(10_000) }, thenPaid);
  const { offered } = quote(world, sendJob(world, 1));
  assert.deepEqual(offered?.left, { pages: 98, color: 18, amount: 6_000 });
});

test("when a free quota is changed from money to pages, earlier prints paid by the establishment are not deducted from it", () => {
  const world = offering({ amount: money(40_000) });
  const owner = { kind: "user", name: amelie } as const;
  world.execute({ name: "set-payer", by: operator, owner, setting: { pays: "establishment" } });
  print(world, 5);
  setQuota(world, person, { pages: 25 }, thenPaid);
  assert.equal(formatQuotaUsage(world, person), "0/25 pages a month");
});

test("a page limit that replaces a free-page quota counts paid sides too, and a quota reset clears both free and paid usage", () => {
  const world = offering({ pages: 4 });
  print(world, 6);
  const usageUnder = (offer: Partial<Quota>): string => {
    setQuota(world, person, { pages: 10 }, { ...offer, now: true });
    return formatQuotaUsage(world, person);
  };
  assert.deepEqual([usageUnder({}), usageUnder(thenPaid)], ["6/10 pages a month", "4/10 pages a month"]);
  world.execute({ name: "reset-quota", by: operator, owner: person });
  assert.deepEqual([usageUnder({}), usageUnder(thenPaid)], ["0/10 pages a month", "0/10 pages a month"]);
});

test("VAT is due only on the paid part of a partly free job", () => {
  const world = offering({ pages: 5 });
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, vat: 250 } });
  print(world, 8);
  const charge = world.rows.find((row): row is MoneyRow => row.kind === "charge");
  assert.deepEqual(charge?.vat, { permille: 250, net: 1200, amount: 300 });
});

test("a quota that gives free pages can be turned back into a plain page limit", () => {
  const world = offering({ pages: 5 });
  setQuota(world, person, { pages: 5 });
  print(world, 2);
  assert.deepEqual([paid(world), jobRow(world)?.offered], [1000, undefined]);
});
