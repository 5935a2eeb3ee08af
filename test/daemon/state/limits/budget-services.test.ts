// Tests budgets beyond prints: copies, scans, faxes, print-room orders, refunds and VAT.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type BoxId,
  type CopierName,
  copyReservationId,
  type JobId,
  type OrderId,
  type PriceName,
  refundCommandId,
  unreservedChargeId,
  userAccount,
} from "#domain/ids.ts";
import { quotaAccount } from "#domain/limits/quota.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Command } from "#state/commands.ts";
import { computeCopierTerms } from "#state/queries/printers/copiers.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { messageSentence } from "#words/messages.ts";
import { amelie, asAmelie, byBox, createSchool, hall, operator } from "../school.ts";
import { box, type World } from "../world.ts";
import {
  accountOf,
  allocate,
  balancesOf,
  createBudgetSchool,
  lastJobRow,
  lastMoneyRow,
  letters,
  setPayer,
} from "./budget-fixtures.ts";
import {
  changeAmelie,
  formatQuotaUsage,
  person,
  print,
  refund,
  release,
  sendJob,
  setQuota,
  settle,
  tryRelease,
} from "./counted-jobs.ts";

const copier = "library" as CopierName;

/** Adds a copier, at which a copy costs 0.04, a scan 0.01 and a fax 0.10. */
function withCopier(world: World): World {
  const prices = { mono: money(400), scan: money(100), fax: money(1000) };
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, copier: prices } });
  world.must({
    name: "set-copier",
    by: operator,
    copier: { name: copier, address: "192.0.2.30", printer: hall, interface: "counters" },
  });
  return world;
}

const copy = (world: World, job: string, count: number, more: Partial<Command<"book-copies">> = {}) =>
  world.execute({
    name: "book-copies",
    by: byBox,
    copier,
    job: job as JobId,
    number: 7,
    service: "copy",
    title: "Copies",
    sides: [{ color: false, size: "a4", count }],
    user: amelie,
    ...more,
  });

function termsOf(world: World, more: { purse?: "credit"; silentBoxes?: readonly BoxId[] } = {}) {
  const state = {
    at: world.now,
    today: world.now,
    get: world.get.bind(world),
    scan: world.scan.bind(world),
  } as unknown as StateReader;
  return computeCopierTerms(state, { name: "copier-terms", copier, user: amelie, ...more });
}

test("a budget pays for copies, scans and faxes, and the copier is told what the budget has left", () => {
  const world = withCopier(createBudgetSchool());
  assert.partialDeepStrictEqual(termsOf(world), { purse: "department:Lettres", credit: 50_000 });
  assert.equal(termsOf(world, { purse: "credit" })?.credit, 10_000);
  for (const service of ["copy", "scan", "fax"] as const) copy(world, service, 10, { service });
  assert.deepEqual(balancesOf(world), [35_000, 10_000]);
  assert.partialDeepStrictEqual(lastMoneyRow(world), { login: "amelie", purse: "department:Lettres" });
  copy(world, "own", 10, { purse: "credit" });
  refund(world, copyReservationId("copy" as JobId), 4_000);
  assert.deepEqual(balancesOf(world), [39_000, 6_000]);
});

test("a budget pays copies as far as its money goes, also lent money, and the person pays or owes the others", () => {
  const world = withCopier(createBudgetSchool(20_000));
  const account = accountOf(world, letters).id;
  world.must({ name: "grant-allowance", by: byBox, box, account, wanted: money(0) });
  assert.deepEqual(copy(world, "c1", 40), { refused: "budget-reached", with: { recall: account } });
  assert.deepEqual(copy(world, "c1", 90, { recalled: true }), { impressions: 90, charged: 36_000 });
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [0, -6_000]);
  assert.partialDeepStrictEqual(lastJobRow(world), { job: "c1-rest1", impressions: 40, charged: 16_000 });
  assert.partialDeepStrictEqual(copy(world, "c1", 90), { isRepeat: true });
  copy(world, "c2", 1);
  assert.deepEqual([...balancesOf(world), lastJobRow(world)?.job], [0, -6_400, "c2"]);
});

test("a copier's spending limit includes credit that other boxes reserved for outages, if it can be taken back", () => {
  const world = withCopier(createBudgetSchool(10_000));
  setQuota(world, person, { pages: 5 });
  const accounts = [
    userAccount(amelie),
    accountOf(world, letters).id,
    quotaAccount(person, "pages", "2026-01-01"),
  ];
  const listLimits = (silentBoxes: readonly BoxId[] = []) => {
    const { credit, pages } = termsOf(world, { silentBoxes }) ?? {};
    return [termsOf(world, { purse: "credit", silentBoxes })?.credit, credit, pages];
  };
  for (const account of accounts)
    world.must({ name: "grant-allowance", by: byBox, box, account, wanted: money(0) });
  assert.deepEqual(listLimits(), [10_000, 10_000, 5]);
  assert.deepEqual(listLimits([box]), [0, 0, 0]);
  for (const account of accounts) world.must({ name: "recall-allowance", by: byBox, box, account });
  assert.deepEqual(listLimits(), [0, 0, 0]);
});

test("credit that boxes reserved for outages is taken back before a copy, scan or fax is left unpaid", () => {
  const world = withCopier(createBudgetSchool());
  const account = userAccount(amelie);
  world.must({ name: "grant-allowance", by: byBox, box, account, wanted: money(0) });
  for (const service of ["copy", "scan", "fax"] as const)
    assert.partialDeepStrictEqual(copy(world, service, 1, { service, purse: "credit" }), {
      with: { recall: account },
    });
});

test("copies paid by the establishment are unlimited, and their value is recorded in the ledger", () => {
  const world = withCopier(createBudgetSchool());
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  assert.equal(termsOf(world)?.credit, undefined);
  assert.deepEqual(copy(world, "c1", 1_000), { impressions: 1_000, charged: 0 });
  assert.partialDeepStrictEqual(lastJobRow(world), { purse: "establishment", price: 400_000 });
  assert.deepEqual(balancesOf(world), [50_000, 10_000]);
});

const order = "o1" as OrderId;
const ofOrder = { user: amelie, order } as const;
const price = money(20_000);

function quoteOrder(world: World): JobId {
  const job = sendJob(world, 3);
  world.must({ name: "set-print-room", by: operator, room: { open: true, papers: [], bindings: [] } });
  world.must({ name: "place-order", by: asAmelie, ...ofOrder, job, wish: { copies: 4 } });
  world.must({ name: "quote-order", by: operator, ...ofOrder, price });
  return job;
}

const accept = (world: World) => world.execute({ name: "answer-order", by: asAmelie, ...ofOrder, price });

test("a print-room order is checked against its budget, reserved on acceptance and freed on cancellation", () => {
  const world = createBudgetSchool(10_000);
  quoteOrder(world);
  assert.partialDeepStrictEqual(accept(world), { refused: "budget-reached", with: { name: "Lettres" } });
  allocate(world, letters, 10_000);
  accept(world);
  assert.deepEqual([accountOf(world, letters).reserved, ...world.breaches()], [20_000]);
  world.must({ name: "answer-order", by: asAmelie, ...ofOrder });
  assert.deepEqual([accountOf(world, letters).reserved, ...balancesOf(world)], [0, 20_000, 10_000]);
});

for (const way of ["at a printer", "by hand"] as const)
  test(`an order printed ${way} is charged to its original budget, although its owner has moved`, () => {
    const world = createBudgetSchool();
    const job = quoteOrder(world);
    world.must({ name: "change-job", by: operator, job, purse: "department:Lettres" });
    accept(world);
    changeAmelie(world, { department: "Maths" });
    const held = way === "by hand" ? undefined : tryRelease(world, job, { by: operator });
    assert.ok(!isRefusal(held));
    if (held) settle(world, held.id, 12);
    else world.must({ name: "finish-order", by: operator, ...ofOrder, state: "printed" });
    assert.deepEqual(balancesOf(world), [30_000, 10_000]);
    assert.equal(lastJobRow(world)?.purse, "department:Lettres");
    refund(world, held?.id ?? unreservedChargeId(job), 20_000, { order });
    assert.deepEqual([...balancesOf(world), ...world.breaches()], [50_000, 10_000]);
  });

test("a print-room order paid by the establishment moves no money, and its accepted price is recorded", () => {
  const world = createBudgetSchool();
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  quoteOrder(world);
  accept(world);
  assert.deepEqual(world.breaches(), []);
  world.must({ name: "finish-order", by: operator, ...ofOrder, state: "printed" });
  assert.partialDeepStrictEqual(lastJobRow(world), { purse: "establishment", charged: 0, price });
  assert.deepEqual(balancesOf(world), [50_000, 10_000]);
});

test("a print-room order paid by the establishment outside any quota can be recharged to a budget", () => {
  const world = createBudgetSchool();
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  const reservation = unreservedChargeId(quoteOrder(world));
  accept(world);
  world.must({ name: "finish-order", by: operator, ...ofOrder, state: "printed" });
  const move = { id: refundCommandId(reservation), user: amelie, reservation, reason: "for the class" };
  world.must({ name: "move-charge", by: operator, ...move, purse: "department:Lettres" });
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [30_000, 10_000]);
});

test("a refund goes to the budget that paid, at most what it paid, also after that budget was removed", () => {
  const world = createBudgetSchool(5_000);
  setQuota(world, person, { pages: 20 });
  const charge = print(world, 10);
  world.must({ name: "remove-budget", by: operator, owner: letters });
  assert.ok(isRefusal(refund(world, charge, 5_001)));
  assert.deepEqual(refund(world, charge, 2_000), { balance: 10_000 });
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [2_000, 10_000]);
  assert.partialDeepStrictEqual(lastMoneyRow(world), {
    kind: "refund",
    purse: "department:Lettres",
    pages: 4,
  });
  assert.equal(formatQuotaUsage(world, person), "6/20 pages a month");
});

test("a user's notifications say that a budget paid for their print, and that its refund went back to that budget", () => {
  const world = createBudgetSchool();
  world.must({ name: "choose-notice", by: asAmelie, user: amelie, event: "printed", notice: "info" });
  const reservation = print(world, 2);
  const request = {
    reservation,
    job: "j" as JobId,
    pages: 2,
    printed: 2,
    amount: money(1_000),
    reason: "pale",
  };
  world.must({ name: "request-refund", by: asAmelie, user: amelie, request });
  world.must({
    name: "decide-refund",
    by: operator,
    user: amelie,
    reservation,
    amount: money(1_000),
    reason: "pale",
  });
  const texts = (world.get(keys.messages(amelie)) as Message[]).map((each) =>
    messageSentence("en", each, "EUR", "Essay"),
  );
  assert.match(texts[0] ?? "", /Paid by the budget of “Lettres”\.$/);
  assert.equal(texts[1], "€0.10 for “Essay” went back to the budget of “Lettres”: pale");
});

/** Returns a function that words the last message for Amélie, who wants to hear of every print. */
function followMessages(world: World): (language?: "fr") => string {
  for (const event of ["printed", "refunded"] as const)
    world.must({ name: "choose-notice", by: asAmelie, user: amelie, event, notice: "info" });
  return (language) =>
    messageSentence(
      language ?? "en",
      (world.get(keys.messages(amelie)) as Message[]).at(-1)!,
      "EUR",
      "Essay",
    );
}

test("print messages mention free pages or the establishment as payer, never an amount of 0.00", () => {
  const world = createSchool();
  const lastMessage = followMessages(world);
  setQuota(world, person, { pages: 6 }, { offered: { beyond: "credit" } });
  print(world, 2);
  assert.equal(lastMessage(), "“Essay” was printed at hall: 2 pages, at no cost to you. 2 pages were free.");
  assert.match(lastMessage("fr"), /2 pages, sans frais pour vous\. 2 pages offertes\.$/);
  settle(world, release(world, sendJob(world, 3)), 1);
  assert.equal(lastMessage(), "“Essay” stopped after 1 page. The rest isn't counted.");
  print(world, 5);
  assert.match(lastMessage(), /5 pages, €0\.10\. 3 pages were free\.$/);
  setPayer(world, { kind: "user", name: amelie }, { pays: "establishment" });
  print(world, 1);
  assert.match(lastMessage(), /1 page, at no cost to you\. Paid by the establishment\.$/);
});

test("messages about a jam or an order name the paying budget, and promise the user no refund", () => {
  const world = createBudgetSchool();
  const lastMessage = followMessages(world);
  settle(world, release(world, sendJob(world, 3)), 1);
  assert.match(lastMessage(), /The rest isn't counted\. Paid by the budget of “Lettres”\.$/);
  quoteOrder(world);
  accept(world);
  world.must({ name: "finish-order", by: operator, ...ofOrder, state: "printed" });
  assert.match(lastMessage(), /€2\.00 charged\. Paid by the budget of “Lettres”\.$/);
});

test("the message about a free print-room order shows no amount", () => {
  const world = createSchool();
  const lastMessage = followMessages(world);
  setQuota(world, person, { pages: 20 }, { offered: { beyond: "credit" } });
  quoteOrder(world);
  accept(world);
  world.must({ name: "finish-order", by: operator, ...ofOrder, state: "printed" });
  assert.equal(lastMessage(), "“Essay” is ready in the print room. 12 pages were free.");
});

test("a charge to a budget has no VAT and uses no free pages", () => {
  const world = createBudgetSchool();
  world.must({ name: "set-price", by: operator, profile: { name: "default" as PriceName, vat: 200 } });
  setQuota(world, person, { pages: 2 }, { offered: { beyond: "refuse" } });
  print(world, 10);
  assert.equal(lastMoneyRow(world)?.vat, undefined);
  assert.equal(formatQuotaUsage(world, person), "0/2 pages a month");
  assert.deepEqual([...balancesOf(world), ...world.breaches()], [45_000, 10_000]);
});
