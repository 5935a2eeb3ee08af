// Tests copies and orders at a cut-off box. Amélie has 5.00, of which the box has borrowed 1.00.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { dateAt } from "#domain/calendar.ts";
import type { BoxId, JobId, OrderId, ReservationId } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { dayMs } from "#domain/time-units.ts";
import { defaultPrice } from "#state/decide/jobs/price-profiles.ts";
import { keys } from "#state/storage/keys.ts";
import { addCopier, makeCopies } from "../state/printers/copier-fixtures.ts";
import { buildDocumentFacts, byBox, colorCapabilities, hall, jobOf } from "../state/school.ts";
import { amelie, asAmelie, operator as by, Cluster, OfflineBox } from "./offline-box.ts";

const evidence = { source: "paper-log", final: "completed", sent: true, impressions: 4 } as const;

async function openBox(t: TestContext): Promise<OfflineBox> {
  const place = await OfflineBox.open(t, await new Cluster().found());
  await place.must(addCopier());
  await place.showPresence();
  return place;
}

const listJobs = ({ cluster }: OfflineBox): readonly JobRow[] =>
  cluster.rows.filter((row) => row.kind === "job");

async function assertHealed(place: OfflineBox, balance: number): Promise<void> {
  await place.heal();
  assert.deepEqual([place.cluster.account.balance, ...place.cluster.breaches()], [balance]);
  assert.ok(!place.cluster.rows.some((row) => "suspense" in row));
}

test("copies of a cut keep the price, payer, groups and quota day of the moment when they were made", async (t) => {
  const place = await openBox(t);
  const { cluster } = place;
  const owner = { kind: "user", name: amelie } as const;
  await cluster.must({
    name: "set-quota",
    by,
    quota: { owner, limits: { pages: 100 }, span: "month", zone: "UTC" },
  });
  await place.cut();
  await place.must(makeCopies("c1", 10));
  const at = cluster.clock.now();
  assert.equal(place.spendable, 5_000);
  cluster.clock.advance(dayMs);
  await cluster.must({ name: "set-price", by, profile: { name: defaultPrice, mono: money(900) } });
  await cluster.must({ name: "change-user", by, user: amelie, change: { groups: ["staff"] } });
  await cluster.must({ name: "set-payer", by, owner, setting: { pays: "establishment" } });
  await assertHealed(place, 45_000);
  const journalled = cluster.received.flatMap(({ command }) =>
    command.name === "drain" ? command.entries : [],
  );
  assert.partialDeepStrictEqual(
    journalled[0]?.fact,
    { parts: [{ reservation: { quotas: [{ amount: 10, owed: 10 }] } }] },
    "no page was lent, so none counts as spent of an allowance",
  );
  const [row] = listJobs(place);
  assert.deepEqual(
    [row?.at, row?.purse, row?.report?.groups, row?.counted?.quotas],
    [at, undefined, [], [{ owner, day: dateAt(at, "UTC") }]],
  );
});

test("copies beyond the credit at a cut-off box are owed, and no print follows them", async (t) => {
  const place = await openBox(t);
  await place.cut();
  await place.must(makeCopies("c1", 120));
  await place.accept("j1", 1);
  assert.partialDeepStrictEqual(await place.release("j1"), { refused: "account-limit-reached" });
  await assertHealed(place, -10_000);
});

const suspension = { reason: "Flyers", zone: "UTC" };

test("a suspension holds at a cut-off box, cannot be lifted there, and ends there on its last day", async (t) => {
  const place = await openBox(t);
  const lastDay = dateAt(place.cluster.clock.now(), "UTC");
  await place.must({
    name: "change-user",
    by,
    user: amelie,
    change: { suspension: { ...suspension, lastDay } },
  });
  await place.cut();
  await place.accept("j1", 1);
  const lifted = await place.ask({ name: "change-user", by, user: amelie, change: { suspension: null } });
  assert.partialDeepStrictEqual(lifted, { refused: "box-cut-off" });
  assert.partialDeepStrictEqual(await place.release("j1"), { refused: "account-suspended" });
  place.cluster.clock.advance(dayMs);
  await place.settle(await place.reserve("j1"), 1);
  await assertHealed(place, 49_500);
});

test("what a box printed and copied before it learnt of a suspension is charged", async (t) => {
  const place = await openBox(t);
  await place.cut();
  await place.cluster.must({ name: "change-user", by, user: amelie, change: { suspension } });
  await place.accept("j1", 1);
  await place.settle(await place.reserve("j1"), 1);
  await place.must(makeCopies("c1", 10));
  await assertHealed(place, 44_500);
  await place.accept("j2", 1);
  assert.partialDeepStrictEqual(await place.release("j2"), { refused: "account-suspended" });
});

test("a cut-off box does not spend the part of its allowance that copies took before the cut", async (t) => {
  const place = await openBox(t);
  await place.cluster.must({ ...makeCopies("c1", 96), recalled: true });
  await place.cut();
  await place.accept("j1", 5);
  assert.equal(place.spendable, 2_000);
  assert.partialDeepStrictEqual(await place.release("j1"), {
    refused: "account-limit-reached",
    with: { here: 2_000 },
  });
});

test("copies whose answer was lost are charged once, and leave no money stuck at the box", async (t) => {
  const place = await openBox(t);
  await place.cut();
  place.link = "mute";
  await place.must(makeCopies("c1", 10));
  await assertHealed(place, 45_000);
  assert.deepEqual([listJobs(place).length, place.spendable], [1, 45_000]);
});

test("a box books copies while both its journal and its replica hold the same settlement", async (t) => {
  const place = await openBox(t);
  await place.accept("j1", 4);
  const reserved = await place.reserve("j1");
  place.link = "cut";
  await place.settle(reserved, 4);
  await place.cluster.must({ name: "settle", by, reservation: reserved.id, evidence }, place.box);
  await place.must(makeCopies("c1", 10));
  await assertHealed(place, 43_000);
});

const ofOrder = { user: amelie, order: "o1" as OrderId };

async function acceptOrder(place: OfflineBox): Promise<JobId> {
  const price = money(20_000);
  const { id: job } = await place.accept("j1", 10);
  await place.must({ name: "set-print-room", by, room: { open: true, papers: [], bindings: [] } });
  await place.must({ name: "place-order", by: asAmelie, ...ofOrder, job, wish: { copies: 1 } });
  await place.must({ name: "quote-order", by, ...ofOrder, price });
  await place.must({ name: "answer-order", by: asAmelie, ...ofOrder, price });
  return job;
}

for (const [sides, balance] of [
  [10, 30_000],
  [4, 42_000],
] as const)
  test(`${sides} of an order's 10 sides that a cut-off box printed are charged, though its owner canceled meanwhile`, async (t) => {
    const place = await openBox(t);
    const job = await acceptOrder(place);
    await place.cut();
    await place.settle(
      await place.must({ name: "reserve", by, job, printer: hall, settler: place.box }),
      sides,
    );
    await place.cluster.must({ name: "answer-order", by: asAmelie, ...ofOrder });
    await assertHealed(place, balance);
  });

test("a cut-off box prints the rest of an order that jammed there, for its quote", async (t) => {
  const place = await openBox(t);
  await place.must({ name: "report-printer", by: byBox, printer: hall, capabilities: colorCapabilities });
  const job = await acceptOrder(place);
  await place.cut();
  const print = { name: "reserve", by, printer: hall, settler: place.box } as const;
  await place.settle(await place.must({ ...print, job }), 4);
  await place.settle(await place.must({ ...print, job: restIdOf(job) }), 6);
  await assertHealed(place, 30_000);
  assert.deepEqual(
    listJobs(place).map(({ charged }) => charged),
    [8_000, 12_000],
  );
});

for (const isHealedFirst of [false, true])
  test(`an order that a cut-off box printed whole lets go of the rest of a jam ${isHealedFirst ? "after" : "before"} its report`, async (t) => {
    const place = await openBox(t);
    const { cluster } = place;
    await place.must({ name: "report-printer", by: byBox, printer: hall, capabilities: colorCapabilities });
    const other = "elsewhere" as BoxId;
    const held = { ...jobOf("j1", buildDocumentFacts(10), "named", amelie), spoolBox: place.box };
    await place.must({ name: "accept-job", by: byBox, job: { ...held, copy: other } });
    const job = await acceptOrder(place);
    await place.cut();
    const print = { name: "reserve", by, job, printer: hall } as const;
    await place.settle(await place.must({ ...print, settler: place.box }), 10);
    const { id } = (await cluster.must({ ...print, settler: other })) as Reservation;
    if (isHealedFirst) await place.heal();
    await cluster.must({ name: "settle", by, reservation: id, evidence: { ...evidence, final: "aborted" } });
    await assertHealed(place, 30_000);
    const rest = JSON.parse(cluster.durable.keys.get(keys.job(restIdOf(job)))?.value ?? "{}");
    assert.deepEqual([rest.state, rest.order], ["pending-held", undefined]);
  });

const declareDead = ({ cluster, box }: OfflineBox, id: ReservationId): Promise<unknown> =>
  cluster.must({
    name: "declare-dead",
    by,
    box,
    epoch: 1,
    reason: "silent",
    reservations: [id],
    accounts: [],
  });

test("an order that the establishment pays keeps its value, though it was deleted while a cut-off box printed it", async (t) => {
  const place = await openBox(t);
  await place.must({
    name: "set-payer",
    by,
    owner: { kind: "user", name: amelie },
    setting: { pays: "establishment" },
  });
  const job = await acceptOrder(place);
  await place.cut();
  await place.settle(await place.must({ name: "reserve", by, job, printer: hall, settler: place.box }), 5);
  await place.cluster.must({ name: "cancel-job", by, job, reason: "unwanted" });
  await assertHealed(place, 50_000);
  assert.partialDeepStrictEqual(place.cluster.rows, [
    { kind: "job", purse: "establishment", printer: hall, impressions: 5, price: 10_000 },
  ]);
});

test("a print that ends after its box learnt that it was declared dead is listed in suspense, once", async (t) => {
  const place = await openBox(t);
  await place.accept("j1", 4);
  const { id } = await place.reserve("j1");
  const pinned: Reservation = JSON.parse(place.offline.replica.get(keys.reservation(id))?.value ?? "");
  await declareDead(place, id);
  for (let tries = 0; tries < 2; tries++)
    await place.ask({ name: "settle", by, reservation: id, evidence, pinned });
  await place.heal();
  const legs = place.cluster.rows.flatMap((row) => (row.kind === "charge" ? row.legs : []));
  assert.deepEqual(
    legs.map(({ account, amount }) => `${account} ${amount}`),
    ["suspense -2000", "revenue 2000"],
  );
});

for (const [final, impressions, told] of [
  ["canceled", 3, ["refunded 3"]],
  ["completed", 4, []],
] as const)
  test(`the owner is ${told.length > 0 ? "" : "not "}told when a dead box reports ${impressions} of 4 pages`, async (t) => {
    const place = await openBox(t);
    await place.accept("j1", 4);
    await place.cut();
    const { id } = await place.reserve("j1");
    const pinned: Reservation = JSON.parse(place.offline.replica.get(keys.reservation(id))?.value ?? "");
    await declareDead(place, id);
    await place.heal();
    const ended = { ...evidence, final, impressions };
    await place.ask({ name: "settle", by, reservation: id, evidence: ended, pinned });
    await place.heal();
    const stored = place.offline.replica.get(keys.messages(amelie))?.value;
    const messages: readonly Message[] = JSON.parse(stored ?? "[]");
    assert.deepEqual(
      messages.map((message) => `${message.event} ${message.impressions}`),
      told,
    );
  });
