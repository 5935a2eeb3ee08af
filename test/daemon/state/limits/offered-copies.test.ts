// Tests what quotas offer of copies, scans and print-room orders.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type BoxId,
  type CopierName,
  copyReservationId,
  type JobId,
  type OrderId,
  type PriceName,
  unreservedChargeId,
  userAccount,
} from "#domain/ids.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import { type BeyondQuota, type Quota, quotaAccount } from "#domain/limits/quota.ts";
import type { Account } from "#domain/money/account.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { money, zero } from "#domain/money/money.ts";
import type { CopierService, CopierTerms } from "#domain/printers/copier.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { deductPagesElsewhere, listAffordableFunctions } from "#features/copiers/allowed-functions.ts";
import type { CopierRecord, UnbookedPages } from "#features/copiers/copier-state-file.ts";
import { type ActiveSession, sumSession } from "#features/copiers/session-totals.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery } from "#state/queries.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { partial } from "#test/fakes/partial.ts";
import { copyPayerLeadKey } from "#words/printing/copy-question.ts";
import { amelie, asAmelie, byBox, createSchool, operator } from "../school.ts";
import { box, type World } from "../world.ts";
import { formatQuotaUsage, person, refund, sendJob, setQuota, settle, tryRelease } from "./counted-jobs.ts";

const copier = "library" as CopierName;
const order = "o1" as OrderId;

/** A copy costs 0.05, or 0.20 in colour, and a scan 0.01. */
function offering(limits: Quota["limits"], beyond: BeyondQuota, credit = 50_000): World {
  const world = createSchool(money(credit));
  const profile = { name: "default" as PriceName, copier: { scan: money(100) } };
  world.must({ name: "set-price", by: operator, profile });
  world.apply(new Map([[keys.copier(copier), { name: copier, address: "", interface: "coin-box" }]]));
  setQuota(world, person, limits, { offered: { beyond } });
  return world;
}

const reader = (world: World): StateReader =>
  ({
    at: world.now,
    today: world.now,
    get: world.get.bind(world),
    scan: world.scan.bind(world),
  }) as unknown as StateReader;
const account = (world: World): Account => world.get(keys.account(userAccount(amelie))) as Account;
const lastJobRow = (world: World): JobRow | undefined => world.rows.findLast((row) => row.kind === "job");

const book = (world: World, mono: number, color = 0, more: Partial<Command<"book-copies">> = {}) =>
  world.execute({
    name: "book-copies",
    by: byBox,
    copier,
    job: `c${world.rows.length}` as JobId,
    number: 7,
    service: "copy",
    title: "Copies",
    user: amelie,
    sides: [
      { color: false, size: "a4", count: mono },
      { color: true, size: "a4", count: color },
    ],
    ...more,
  });

/** Lists the functions that are open after some copies that are not booked yet. */
function openFunctions(world: World, mono = 0, color = 0): string {
  const terms = answerQuery({ name: "copier-terms", copier, user: amelie }, reader(world)) as CopierTerms;
  const service: CopierService = "copy";
  const unbooked = { service, mono, color, at: world.now, user: amelie } as UnbookedPages;
  return listAffordableFunctions(terms, [unbooked])
    .filter((each) => each.startsWith("copy"))
    .join(" ");
}

test("free pages cover the most expensive copies first, and the rest are charged", () => {
  const world = offering({ pages: 5, color: 2 }, "credit");
  assert.deepEqual(book(world, 4, 3), { impressions: 7, charged: 2_500 });
  const row = lastJobRow(world);
  assert.deepEqual([row?.offered, row?.price], [{ pages: 5, sheets: 5, color: 2, amount: 5_500 }, undefined]);
  assert.equal(formatQuotaUsage(world, person), "5/5 pages a month, 2/2 color a month");
  assert.ok(row && !isRefusal(refund(world, copyReservationId(row.job), 2_500)));
  assert.deepEqual(
    [account(world).balance, formatQuotaUsage(world, person)],
    [50_000, "0/5 pages a month, 0/2 color a month"],
  );
});

test("a user without credit can copy only up to their free pages", () => {
  const world = offering({ pages: 5, color: 2 }, "credit", 0);
  assert.deepEqual(
    [openFunctions(world), openFunctions(world, 0, 2), openFunctions(world, 3, 2)],
    ["copy copy-color", "copy", ""],
  );
  assert.deepEqual(book(world, 6), { impressions: 6, charged: 500 });
  assert.equal(lastJobRow(world)?.offered?.pages, 5);
});

test("a user with credit can copy beyond their free pages only if the quota allows paying", () => {
  assert.equal(openFunctions(offering({ pages: 5 }, "credit"), 5), "copy copy-color");
  assert.equal(openFunctions(offering({ pages: 5 }, "refuse"), 5), "");
  assert.equal(openFunctions(offering({ color: 1 }, "refuse"), 0, 1), "copy");
});

test("unbooked copies at another copier all use the page quota, and only colour ones the colour quota", () => {
  const world = createSchool(money(50_000));
  world.apply(new Map([[keys.copier(copier), { name: copier, address: "", interface: "coin-box" }]]));
  setQuota(world, person, { pages: 20, color: 5 });
  const terms = answerQuery({ name: "copier-terms", copier, user: amelie }, reader(world)) as CopierTerms;
  const unbooked = { service: "copy", mono: 6, color: 2, at: world.now, user: amelie } as UnbookedPages;
  const left = deductPagesElsewhere(terms, unbooked, terms);
  assert.deepEqual([left.pages, left.colorPages], [12, 3]);
});

test("photocopies are free within the user's quota even if an unreachable box has reserved those free pages", () => {
  const world = offering({ pages: 20 }, "credit");
  const lent = { by: byBox, box: box as BoxId, account: quotaAccount(person, "pages", "2026-01-01") };
  world.must({ name: "grant-allowance", ...lent, wanted: zero });
  assert.deepEqual(book(world, 22), refuse("quota-reached", { recall: lent.account }));
  world.must({ name: "recall-allowance", ...lent });
  assert.deepEqual(book(world, 22, 0, { recalled: true }), {
    impressions: 22,
    charged: 1_000,
  });
  assert.deepEqual(
    [formatQuotaUsage(world, person), openFunctions(world)],
    ["20/20 pages a month", "copy copy-color"],
  );
  assert.deepEqual(world.breaches(), []);
});

test("photocopies beyond a user's free pages make the cluster ask boxes to return the pages and credit reserved for outages", () => {
  const world = offering({ pages: 20 }, "credit", 10_000);
  const accounts = [quotaAccount(person, "pages", "2026-01-01"), userAccount(amelie)];
  for (const id of accounts)
    world.must({ name: "grant-allowance", by: byBox, box, account: id, wanted: zero });
  assert.deepEqual(book(world, 2), { impressions: 2, charged: 0 });
  assert.partialDeepStrictEqual(book(world, 22), { with: { recall: accounts.join(" ") } });
});

test("a free quota expressed in money can cover scans, but one expressed in pages cannot", () => {
  for (const [limits, price] of [
    [{ amount: 250 }, 100],
    [{ pages: 10 }, 300],
  ] as const) {
    const world = offering(limits, "credit");
    assert.equal(
      answerQuery({ name: "scan-price", copier, user: amelie, pages: 3 }, reader(world)).price,
      price,
    );
    assert.deepEqual(book(world, 3, 0, { service: "scan" }), { impressions: 3, charged: price });
  }
});

/** Has the print room quote 2.00 for ten black pages. */
function quoteOrder(world: World): JobId {
  const job = sendJob(world, 10);
  world.must({ name: "set-print-room", by: operator, room: { open: true, papers: [], bindings: [] } });
  world.must({ name: "place-order", by: asAmelie, user: amelie, order, job, wish: { copies: 1 } });
  world.must({ name: "quote-order", by: operator, user: amelie, order, price: money(20_000) });
  return job;
}

const answer = (world: World, more: Partial<Command<"answer-order">>) =>
  world.execute({ name: "answer-order", by: asAmelie, user: amelie, order, ...more });

test("free pages reduce a print-room order's price, as shown before acceptance", () => {
  const world = offering({ pages: 6 }, "credit");
  const job = quoteOrder(world);
  const price = money(20_000);
  assert.equal(answerQuery({ name: "order-offer", order }, reader(world))?.use.amount, 12_000);
  assert.deepEqual(answer(world, { price, shown: zero }), refuse("price-changed", { total: money(8_000) }));
  answer(world, { price, shown: money(8_000) });
  assert.deepEqual([account(world).reserved, world.breaches()], [8_000, []]);
  world.must({ name: "finish-order", by: operator, user: amelie, order, state: "printed" });
  assert.deepEqual(
    [
      account(world).balance,
      lastJobRow(world)?.offered?.amount,
      formatQuotaUsage(world, person),
      world.breaches(),
    ],
    [42_000, 12_000, "6/6 pages a month", []],
  );
  assert.ok(!isRefusal(refund(world, unreservedChargeId(job), 8_000, { order })));
  assert.deepEqual([account(world).balance, formatQuotaUsage(world, person)], [50_000, "0/6 pages a month"]);
});

test("a print-room order over a quota that allows no paid extra pages is refused, and canceling an order frees its pages", () => {
  const strict = offering({ pages: 6 }, "refuse");
  quoteOrder(strict);
  const refused = answer(strict, { price: money(20_000) });
  assert.equal(isRefusal(refused) && refused.refused, "quota-reached");
  const world = offering({ pages: 10 }, "refuse", 0);
  quoteOrder(world);
  assert.ok(!isRefusal(answer(world, { price: money(20_000), shown: zero })));
  assert.equal(openFunctions(world), "");
  answer(world, {});
  assert.deepEqual([openFunctions(world), world.breaches()], ["copy copy-color", []]);
});

test("refunding a print-room order that was paid with free pages and finished by hand after a jam returns all those pages", () => {
  const world = offering({ pages: 10 }, "refuse", 0);
  const job = quoteOrder(world);
  answer(world, { price: money(20_000) });
  const held = tryRelease(world, job, { by: operator });
  assert.ok(!isRefusal(held));
  settle(world, held.id, 4);
  world.must({ name: "finish-order", by: operator, user: amelie, order, state: "printed" });
  assert.partialDeepStrictEqual(lastJobRow(world), { charged: 0, offered: { pages: 6, amount: 12_000 } });
  assert.equal(formatQuotaUsage(world, person), "10/10 pages a month");
  for (const charge of [held.id, unreservedChargeId(restIdOf(job))])
    assert.ok(!isRefusal(refund(world, charge, 0)));
  assert.deepEqual([formatQuotaUsage(world, person), world.breaches()], ["0/10 pages a month", []]);
});

test("the copier's screen names a payer only for what goes beyond the offered pages, while some are left", () => {
  const world = offering({ pages: 10 }, "credit");
  const terms = answerQuery({ name: "copier-terms", copier, user: amelie }, reader(world)) as CopierTerms;
  const copies = { mono: 0, color: 0 };
  const session = partial<ActiveSession>({ user: amelie, since: 0, charged: zero, copies });
  const leadAfter = (mono: number): string => {
    const made = { service: "copy", mono, color: 0, at: world.now, user: amelie } as UnbookedPages;
    return copyPayerLeadKey(sumSession(session, partial<CopierRecord>({ unbooked: [made] }), terms));
  };
  assert.deepEqual([0, 3, 10].map(leadAfter), [
    "kiosk.copier.payer.offer",
    "kiosk.copier.payer.offer",
    "kiosk.copier.payer.next",
  ]);
});
