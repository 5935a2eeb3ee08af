// Tests print room orders. The quoted price is reserved when the order is accepted. When the order is
// printed, the user is charged once, and never more than the quote.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, JobId, OrderId, ReservationId, UserId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import type { Job } from "#domain/jobs/job.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import { chooseResumePoint } from "#domain/jobs/job-rest.ts";
import { estimateOrderPrice, type PrintRoomOrder } from "#domain/jobs/print-room-order.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command } from "#state/commands.ts";
import { defaultPrice } from "#state/decide/jobs/price-profiles.ts";
import { keys } from "#state/storage/keys.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  colorCapabilities,
  createSchool,
  hall,
  jobOf,
  operator,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

const order = "o1" as OrderId;
const job = "j1" as JobId;
const room = {
  open: true,
  papers: [{ name: "Ivory", price: money(200) }],
  bindings: [{ name: "Spiral", price: money(10_000) }],
};
const orderOptions = {
  copies: 3,
  paper: "Ivory",
  binding: "Spiral",
  due: "2026-01-09",
  note: "holes on the left",
};

/** Creates a state in which Amélie has 5.00 and has ordered three copies of three pages. */
function createWithOrder(): World {
  const world = acceptTestJob(createSchool());
  world.must({ name: "set-print-room", by: operator, room });
  world.must({ name: "place-order", by: asAmelie, user: amelie, order, job, wish: orderOptions });
  return world;
}

const quote = (world: World, price: number) =>
  world.must({
    name: "quote-order",
    by: operator,
    user: amelie,
    order,
    price: money(price),
    answer: "Ready on Friday",
  });
const answer = (world: World, price?: number) =>
  world.execute({
    name: "answer-order",
    by: asAmelie,
    user: amelie,
    order,
    ...(price === undefined ? {} : { price: money(price) }),
  });
const account = (world: World) =>
  world.get(`/q/account/user.${amelie}`) as { balance: number; reserved: number };
const setVatRate = (world: World, vat: number) =>
  world.must({ name: "set-price", by: operator, profile: { name: defaultPrice, vat } });
const ratesOf = (world: World) =>
  world.rows.flatMap((row) => (row.kind === "charge" ? [row.vat?.permille] : []));
const stateOf = (world: World) => (world.get(`/q/order/${order}`) as PrintRoomOrder).state;
const refusal = (outcome: unknown) => (isRefusal(outcome) ? outcome.refused : undefined);
const release = (world: World, by: Command["by"]) =>
  world.execute({ name: "reserve", by, job, printer: hall, settler: box });
const settle = (world: World, impressions: number) => {
  const reservation = ([...world.scan("/q/reservation/")][0]?.id ?? "none") as ReservationId;
  return world.must({
    name: "settle",
    by: byBox,
    reservation,
    evidence: printedEvidence(impressions, impressions < 9 ? "aborted" : "completed"),
  });
};

test("a print-room order is quoted, accepted at the price that was shown, printed by an operator, and charged that price", () => {
  const world = createWithOrder();
  assert.equal(refusal(release(world, asAmelie)), "order-state", "the print room alone prints it");
  assert.equal(refusal(release(world, operator)), "order-state", "nobody accepted a price");
  quote(world, 40_000);
  assert.equal(refusal(answer(world, 30_000)), "price-changed");
  assert.equal(stateOf(world), "quoted");
  assert.ok(!isRefusal(answer(world, 40_000)));
  assert.deepEqual([account(world).balance, account(world).reserved], [50_000, 40_000]);
  assert.deepEqual(world.breaches(), []);
  assert.ok(!isRefusal(release(world, operator)), "though what is left does not pay for nine pages twice");
  assert.deepEqual(settle(world, 9), {
    charged: 40_000,
    refunded: 0,
    impressions: 9,
    verified: true,
    heldAgain: false,
  });
  assert.deepEqual([account(world).balance, account(world).reserved, stateOf(world)], [10_000, 0, "printed"]);
  const charges = world.rows.filter(isMoneyRow).filter(({ kind }) => kind === "charge");
  assert.deepEqual([charges.length, charges[0]?.legs[0]?.amount], [1, -40_000]);
  assert.deepEqual(
    [charges[0]?.title, charges[0]?.reason],
    [(world.get(`/q/order/${order}`) as PrintRoomOrder).title, undefined],
    "a title is deleted sooner than a reason",
  );
  const [ended] = world.rows.filter((row) => row.kind === "job");
  assert.deepEqual([ended?.charged, ended?.price, ended?.impressions], [40_000, undefined, 9]);
  const collect = { name: "finish-order", by: operator, user: amelie, order, state: "collected" } as const;
  assert.equal(world.must(collect).state, "collected");
  assert.equal(refusal(answer(world)), "order-state");
  assert.deepEqual(world.breaches(), []);
});

/** Four of the nine sides of an order of 4.50 come out. */
function jam(world: World): World {
  quote(world, 45_000);
  answer(world, 45_000);
  release(world, operator);
  settle(world, 4);
  return world;
}

for (const who of ["owner", "print room"])
  test(`when the ${who} cancels a jammed order, the pages that came out stay charged`, () => {
    const world = jam(createWithOrder());
    assert.ok(
      world.reader
        .get(keys.messages(amelie))
        ?.some(({ facts, amount }) => facts?.["order"] === "stopped" && amount === 20_000),
    );
    if (who === "owner") answer(world);
    else world.must({ name: "quote-order", by: operator, user: amelie, order });
    assert.deepEqual([account(world).balance, account(world).reserved, world.breaches()], [30_000, 0, []]);
    const isTold = world.reader.get(keys.messages(amelie))?.some(({ facts }) => facts?.["partly"]);
    assert.equal(isTold, who === "print room");
  });

test("an order that jammed before the upgrade cannot be canceled by its owner, and is charged whole with VAT", () => {
  const world = createWithOrder();
  setVatRate(world, 200);
  quote(world, 45_000);
  answer(world, 45_000);
  // Earlier releases ended the job without a charge or a rest, and left the order as it was.
  const ending = jam(createWithOrder()).rows.find((row) => row.kind === "job") ?? assert.fail("no job ended");
  const { counted: _counted, restJob: _rest, vatRate: _rate, ...earlier } = ending;
  world.apply(
    new Map<string, unknown>([
      [keys.job(job), undefined],
      [keys.row(ending.id), { ...earlier, charged: 0 }],
    ]),
  );
  assert.equal(refusal(answer(world)), "order-state");
  world.must({ name: "finish-order", by: operator, user: amelie, order, state: "printed" });
  assert.deepEqual([account(world).balance, ratesOf(world), world.breaches()], [5_000, [200], []]);
});

test("a jammed order is charged in two parts that add up to its quote, at one rate of VAT", () => {
  const world = createWithOrder();
  setVatRate(world, 200);
  jam(world);
  setVatRate(world, 55);
  assert.deepEqual(
    [account(world).balance, account(world).reserved, stateOf(world)],
    [30_000, 25_000, "accepted"],
  );
  const done = { name: "finish-order", by: operator, user: amelie, order, state: "printed" } as const;
  assert.equal(world.must(done).state, "printed");
  assert.equal(world.must(done).state, "printed", "once");
  const titles = world.rows.flatMap((row) => (row.kind === "job" ? [row.title] : []));
  assert.deepEqual(titles, [world.must(done).title, world.must(done).title]);
  assert.deepEqual([account(world).balance, account(world).reserved, ratesOf(world)], [5_000, 0, [200, 200]]);
  assert.deepEqual(world.breaches(), []);
});

/** Releases what the order has left to print, of which `sides` come out. */
function printRest(world: World, sides: number, end: Partial<Evidence> = {}): void {
  const { job } = world.get(keys.order(order)) as PrintRoomOrder;
  const { id, quote } = world.must({ name: "reserve", by: operator, job, printer: hall, settler: box });
  const evidence = { ...printedEvidence(sides, sides < quote.impressions ? "aborted" : "completed"), ...end };
  world.must({ name: "settle", by: byBox, reservation: id, evidence });
}

function createWithResumableOrder(): World {
  const world = createWithOrder();
  const capabilities = { ...colorCapabilities, collations: ["collated"] } as const;
  world.must({ name: "report-printer", by: byBox, printer: hall, capabilities });
  return world;
}

const restId = restIdOf(job);
const restOf = (world: World) => world.get(keys.job(restId)) as Job;

function chooseRestStart(world: World, page: number, copy: number): void {
  const { job } = world.get(keys.order(order)) as PrintRoomOrder;
  const ticket = chooseResumePoint(world.get(keys.job(job)) as Job, { page, copy }) as Ticket;
  world.must({ name: "change-job", by: operator, job, ticket });
}

test("the print room prints the rest of an order that jams twice, and the three parts add up to its quote", () => {
  const world = createWithResumableOrder();
  setVatRate(world, 200);
  jam(world);
  setVatRate(world, 55);
  const byOwner = world.execute({ name: "reserve", by: asAmelie, job: restId, printer: hall, settler: box });
  assert.equal(refusal(byOwner), "order-state");
  chooseRestStart(world, 2, 2);
  printRest(world, 2);
  assert.deepEqual([account(world).balance, account(world).reserved, world.breaches()], [20_000, 15_000, []]);
  chooseRestStart(world, 1, 3);
  printRest(world, 3);
  const parts = world.rows.flatMap((row) => (row.kind === "job" ? `${row.impressions} ${row.charged}` : []));
  assert.deepEqual(parts, ["4 20000", "2 10000", "3 15000"]);
  assert.deepEqual([account(world).balance, account(world).reserved, stateOf(world)], [5_000, 0, "printed"]);
  assert.deepEqual([ratesOf(world), world.breaches()], [[200, 200, 200], []]);
});

test("a jammed order that is printed again from its first page costs its quote, and counts its pages once", () => {
  const world = createWithOrder();
  const owner = { kind: "user", name: amelie } as const;
  world.must({
    name: "set-quota",
    by: operator,
    quota: { owner, limits: { pages: 9 }, span: "month", zone: "UTC" },
  });
  jam(world);
  chooseRestStart(world, 1, 1);
  printRest(world, 9);
  const counted = world.rows.flatMap((row) => (row.kind === "job" ? [row.counted?.use.pages] : []));
  assert.deepEqual([counted, account(world).balance, world.breaches()], [[4, 5], 5_000, []]);
});

test("an order that an operator stops keeps its rest, which is its owner's ordinary job once it is canceled", () => {
  const world = createWithOrder();
  quote(world, 45_000);
  answer(world, 45_000);
  printRest(world, 4, { final: "canceled", stoppedBy: operator });
  assert.equal(restOf(world).order, order);
  world.must({ name: "quote-order", by: operator, user: amelie, order });
  assert.deepEqual([restOf(world).order, account(world).reserved, world.breaches()], [undefined, 0, []]);
});

test("after an unconfirmed stop the print room must choose the page, and late pages do not end the order", () => {
  const world = createWithResumableOrder();
  quote(world, 45_000);
  answer(world, 45_000);
  release(world, operator);
  const [reservation] = world.scan("/q/reservation/");
  assert.ok(reservation);
  const evidence = { ...printedEvidence(4), final: "unknown", interrupted: true } as const;
  world.must({ name: "settle", by: byBox, reservation: reservation.id, evidence });
  const before = account(world).balance;
  world.must({ name: "settle-late-pages", by: byBox, reservation, evidence: printedEvidence(6, "aborted") });
  assert.deepEqual([account(world).balance, stateOf(world)], [before, "accepted"]);
  const unchosen = world.execute({ name: "reserve", by: operator, job: restId, printer: hall, settler: box });
  assert.equal(refusal(unchosen), "rest-page-needed");
});

test("a print-room order printed on an unmanaged machine ends its job and logs its price", () => {
  const world = createWithOrder();
  quote(world, 40_000);
  answer(world, 40_000);
  world.must({ name: "finish-order", by: operator, user: amelie, order, state: "printed" });
  const [ended] = world.rows.filter((row) => row.kind === "job");
  assert.deepEqual([ended?.ended, ended?.charged], ["completed", 40_000]);
  assert.equal(account(world).balance, 10_000);
  assert.deepEqual(world.breaches(), []);
});

test("canceling or deleting a print-room order frees the reserved money, and its document becomes an ordinary job", () => {
  const world = createWithOrder();
  quote(world, 40_000);
  answer(world, 40_000);
  assert.ok(!isRefusal(answer(world)));
  assert.deepEqual([account(world).reserved, stateOf(world)], [0, "canceled"]);
  assert.ok(!isRefusal(release(world, asAmelie)));

  const other = createWithOrder();
  quote(other, 40_000);
  answer(other, 40_000);
  other.must({ name: "cancel-job", by: asAmelie, job, reason: "deleted" });
  assert.deepEqual([account(other).reserved, stateOf(other)], [0, "canceled"]);
  for (const each of [world, other]) assert.deepEqual(each.breaches(), []);
});

test("a print-room order is refused for lack of credit, an unknown option, another's job or a closed print room", () => {
  const world = createWithOrder();
  quote(world, 60_000);
  assert.equal(refusal(answer(world, 60_000)), "account-limit-reached");
  acceptTestJob(world, jobOf("j2", buildDocumentFacts(1)));
  const place = (part: object, user = amelie) =>
    refusal(
      world.execute({
        name: "place-order",
        by: asAmelie,
        user,
        order: "o2" as OrderId,
        job: "j2" as JobId,
        wish: { copies: 1, ...part },
      }),
    );
  assert.equal(place({ paper: "Gold" }), "bad-input");
  assert.equal(place({ copies: 0 }), "bad-input");
  assert.equal(place({}, "u-bob" as UserId), "job-not-found");
  world.must({ name: "set-print-room", by: operator, room: { ...room, open: false } });
  assert.equal(place({}), "orders-off");
  world.must({ name: "quote-order", by: operator, user: amelie, order, answer: "We have no ivory paper" });
  assert.equal(stateOf(world), "refused");
});

test("a print-room estimate includes printing, paper per sheet and binding per copy", () => {
  assert.equal(
    estimateOrderPrice({ total: money(4_500), sheets: 9 }, orderOptions, { ...room }).total,
    4_500 + 9 * 200 + 3 * 10_000,
  );
});

function createWithAcceptedOrder(): World {
  const world = createWithOrder();
  quote(world, 20_000);
  answer(world, 20_000);
  return world;
}

test("an order that a dead box was printing waits again, with a note for the print room", () => {
  const world = createWithAcceptedOrder();
  const { id } = world.must({ name: "reserve", by: operator, job, printer: hall, settler: box });
  world.apply(new Map([[keys.epoch(box), { epoch: 1 }]]));
  const dead = { box, epoch: 1, reason: "stolen", reservations: [id], accounts: [] };
  world.must({ name: "declare-dead", by: operator, ...dead });
  assert.partialDeepStrictEqual(world.get(keys.order(order)), { state: "accepted", lost: "print" });
});

test("the owner and the print room learn that an order's document was lost with its box", () => {
  const world = createWithAcceptedOrder();
  const annex = "annex" as BoxId;
  world.apply(new Map([[keys.box(annex), { id: annex, removed: { at: 1, reason: "stolen" } }]]));
  world.apply(new Map([[keys.job(job), { ...(world.get(keys.job(job)) as object), spoolBox: annex }]]));
  world.must({ name: "cancel-job", by: byBox, job, reason: "stolen" });
  assert.partialDeepStrictEqual(world.get(keys.order(order)), { state: "canceled", lost: "document" });
  assert.partialDeepStrictEqual(world.get(keys.messages(amelie)), [{ facts: { boxLost: 1 } }]);
  assert.equal(account(world).reserved, 0);
});

test("the owner of a bound order hears that it is ready when the print room says so, not when the press ends", () => {
  const world = createWithOrder();
  const markReady = () =>
    world.execute({ name: "finish-order", by: operator, user: amelie, order, state: "ready" });
  const listTold = () =>
    world.reader
      .get(keys.messages(amelie))
      ?.map(({ facts }) => (facts?.["unfinished"] ? "unfinished" : facts?.["order"]));
  quote(world, 40_000);
  answer(world, 40_000);
  assert.equal(refusal(markReady()), "order-state");
  release(world, operator);
  settle(world, 9);
  assert.deepEqual([listTold(), account(world).balance], [["quoted", "unfinished"], 10_000]);
  assert.deepEqual(markReady(), markReady());
  assert.deepEqual([listTold(), account(world).balance], [["quoted", "printed"], 10_000]);
  assert.equal(world.reader.get(keys.order(order))?.unfinished, undefined);
});

test("an order that was stored without a ticket gets it before its job ends or stops", () => {
  for (const impressions of [9, 4]) {
    const world = createWithOrder();
    quote(world, 40_000);
    answer(world, 40_000);
    const { ticket = assert.fail("no ticket"), ...stored } = world.get(keys.order(order)) as PrintRoomOrder;
    world.apply(new Map([[keys.order(order), stored]]));
    release(world, operator);
    settle(world, impressions);
    assert.deepEqual(world.reader.get(keys.order(order))?.ticket, ticket);
  }
});
