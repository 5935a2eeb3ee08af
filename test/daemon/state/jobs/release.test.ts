// Tests the reservation and charge of a release, one scenario per test.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CommandId, type JobId, type PriceName, type ReservationId, userAccount } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import type { Account } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { decide } from "#state/decide/index.ts";
import { keys } from "#state/storage/keys.ts";
import { View } from "#state/storage/transaction-view.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  pages,
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

const balance = (world: World): number => (world.get(keys.account(userAccount(amelie))) as Account).balance;
const reserve = (
  world: World,
  id: string,
  shown?: number,
  by: typeof asAmelie | typeof byBox | typeof operator = asAmelie,
) =>
  world.execute({
    name: "reserve",
    by,
    job: id as JobId,
    printer: hall,
    ticket: plainTicket,
    settler: box,
    ...(shown === undefined ? {} : { shown: money(shown) }),
  });
test("printing three pages at 0.05 takes 0.15 from the user's balance when the print ends, not before", () => {
  const world = acceptTestJob(createSchool());
  const reservation = reserve(world, "j1", 1500) as Reservation;
  assert.equal(balance(world), 50_000);
  assert.deepEqual(world.breaches(), []);
  const settled = world.must({
    name: "settle",
    by: byBox,
    reservation: reservation.id,
    evidence: printedEvidence(3),
  });
  assert.equal(settled.charged, 1500);
  assert.equal(balance(world), 48_500);
  assert.equal(world.get(keys.job("j1" as JobId)), undefined);
  assert.deepEqual(
    world.rows.filter((row) => row.kind === "charge" || row.kind === "job").map((row) => row.kind),
    ["charge", "job"],
  );
  assert.deepEqual(world.breaches(), []);
});

test("a finished job is not recreated when its submission is repeated", () => {
  const job = jobOf("j1", buildDocumentFacts(3));
  const command = { name: "accept-job", by: byBox, job } as const;
  const world = acceptTestJob(createSchool(), { ...job, createdAt: createSchool().now });
  const reservation = reserve(world, "j1") as Reservation;
  world.must({ name: "settle", by: byBox, reservation: reservation.id, evidence: printedEvidence(3) });
  assert.ok(isRefusal(world.execute({ ...command, job: { ...job, createdAt: world.now } })));
  const left = world.rows.filter(({ id }) => id.startsWith("job.j1/"));
  assert.deepEqual(
    left.map(({ id }) => id),
    ["job.j1/0"],
  );
  for (const { id } of left) world.records.delete(keys.row(id));
  const past = (act: string): typeof left => (act === "job.j1" ? left : []);
  const view = new View(
    (key) => world.records.get(key) ?? { value: undefined, revision: 0 },
    {
      at: world.now,
      box,
      order: 0,
    },
    past,
  );
  assert.ok(isRefusal(decide(command, view)));
  assert.equal(world.get(keys.job(job.id)), undefined);
});

test("a jam after page 4 of 10 charges four pages and frees the credit reserved for the other six", () => {
  const world = acceptTestJob(createSchool(), jobOf("j1", buildDocumentFacts(10)));
  const reservation = reserve(world, "j1") as Reservation;
  world.must({
    name: "settle",
    by: byBox,
    reservation: reservation.id,
    evidence: printedEvidence(4, "aborted"),
  });
  assert.partialDeepStrictEqual(world.rows.at(-1), {
    charged: 2000,
    refunded: 3000,
    impressions: 4,
    expected: 10,
  });
});

test("a job reported complete without a page count is charged as quoted and marked unverified", () => {
  const world = acceptTestJob(createSchool());
  const reservation = reserve(world, "j1") as Reservation;
  const settled = world.must({
    name: "settle",
    by: byBox,
    reservation: reservation.id,
    evidence: printedEvidence(0),
  });
  assert.deepEqual([settled.charged, settled.verified, settled.review], [1500, false, "no-count"]);
});

test("a job aborted without a page count is not charged and is listed for review", () => {
  const world = acceptTestJob(createSchool());
  const reservation = reserve(world, "j1") as Reservation;
  const settled = world.must({
    name: "settle",
    by: byBox,
    reservation: reservation.id,
    evidence: printedEvidence(undefined, "aborted"),
  });
  assert.deepEqual([settled.charged, settled.review, settled.heldAgain], [0, "stopped-without-count", false]);
});

test("a job of which nothing was sent is held again and can be released anew", () => {
  const world = acceptTestJob(createSchool());
  const first = reserve(world, "j1") as Reservation;
  const settled = world.must({
    name: "settle",
    by: byBox,
    reservation: first.id,
    evidence: { source: "quote", final: "aborted", sent: false },
  });
  assert.equal(settled.heldAgain, true);
  const second = reserve(world, "j1") as Reservation;
  assert.notEqual(second.id, first.id);
  world.must({ name: "settle", by: byBox, reservation: second.id, evidence: printedEvidence(3) });
  assert.equal([...world.scan("/q/resolve/")].length, 0, "resolve keys leave with the job");
  assert.equal(balance(world), 48_500);
});

test("finalising a print's reserved credit twice charges once, and canceling the reservation afterwards does nothing", () => {
  const world = acceptTestJob(createSchool());
  const { id } = reserve(world, "j1") as Reservation;
  world.must({ name: "settle", by: byBox, reservation: id, evidence: printedEvidence(3) });
  assert.deepEqual(
    world.execute({ name: "settle", by: byBox, reservation: id, evidence: printedEvidence(3) }),
    {
      refused: "job-not-found",
    },
  );
  assert.deepEqual(
    world.execute({ name: "void", by: byBox, reservation: id, job: "j1" as JobId, reason: "late" }),
    {
      refused: "job-not-found",
    },
  );
  assert.equal(balance(world), 48_500);
});

test("a request to reserve credit for a print never takes effect if its cancellation arrived first", () => {
  const world = acceptTestJob(createSchool());
  const late = `j1.${box}.1.1` as ReservationId;
  world.must({ name: "void", by: byBox, reservation: late, job: "j1" as JobId, reason: "nobody knows" });
  assert.deepEqual(reserve(world, "j1"), { refused: "job-not-possible" });
  assert.deepEqual(world.breaches(), []);
});

test("when two cards release one job, the second is told that it is already printing", () => {
  const world = acceptTestJob(createSchool());
  reserve(world, "j1");
  assert.deepEqual(reserve(world, "j1"), { refused: "job-not-possible" });
});

test("releasing a job with 0.10 too little credit is refused, naming the missing amount, and reserves nothing", () => {
  const world = acceptTestJob(createSchool(money(500)));
  const refused = reserve(world, "j1");
  assert.deepEqual(refused, {
    refused: "account-limit-reached",
    with: { missing: 1000, account: userAccount(amelie) },
  });
  assert.equal((world.get(keys.account(userAccount(amelie))) as Account).reserved, 0);
});

test("an unlimited user can print into a negative balance", () => {
  const world = acceptTestJob(createSchool(money(0), "pull", false));
  const { id } = reserve(world, "j1") as Reservation;
  world.must({ name: "settle", by: byBox, reservation: id, evidence: printedEvidence(3) });
  assert.equal(balance(world), -1500);
  assert.deepEqual(world.breaches(), []);
});

test("releasing a job is refused, giving the new total, if its price changed since it was shown to the user", () => {
  const world = acceptTestJob(createSchool());
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: money(700), color: money(2000), sizes: {} },
  });
  assert.deepEqual(reserve(world, "j1", 1500), { refused: "price-changed", with: { total: 2100 } });
});

test("a print is charged at the price in force when it was released, even if prices change meanwhile", () => {
  const world = acceptTestJob(createSchool());
  const { id } = reserve(world, "j1") as Reservation;
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: money(9000), color: money(9000), sizes: {} },
  });
  assert.equal(
    world.must({ name: "settle", by: byBox, reservation: id, evidence: printedEvidence(3) }).charged,
    1500,
  );
});

test("a direct queue prints a job automatically only if its sender is authenticated", () => {
  const named = acceptTestJob(createSchool(money(50_000), "direct"));
  assert.deepEqual(reserve(named, "j1", undefined, byBox), { refused: "strength-too-low" });
  const proven = acceptTestJob(
    createSchool(money(50_000), "direct"),
    jobOf("j1", buildDocumentFacts(3), "proven"),
  );
  assert.ok("holds" in reserve(proven, "j1", undefined, byBox));
});

test("a tracking-only queue prints an unauthenticated job and records owner and price without charging", () => {
  const world = acceptTestJob(createSchool(money(50_000), "tracked"));
  const reservation = reserve(world, "j1", undefined, byBox) as Reservation;
  assert.deepEqual(reservation.holds, []);
  world.must({ name: "settle", by: byBox, reservation: reservation.id, evidence: printedEvidence(3) });
  assert.equal(balance(world), 50_000);
  assert.partialDeepStrictEqual(world.rows, [{ kind: "job", login: "amelie", price: 1500, charged: 0 }]);
});

test("a job with no known owner is neither priced nor printed until it is assigned to a user with a reason", () => {
  const world = acceptTestJob(createSchool(), {
    ...jobOf("j1", buildDocumentFacts(3), "none"),
    sender: { strength: "none", named: "mobile", address: "192.0.2.9" },
  });
  assert.deepEqual(reserve(world, "j1", undefined, operator), { refused: "account-info-needed" });
  assert.equal(
    (
      world.execute({ name: "assign-job", by: operator, job: "j1" as JobId, user: amelie, reason: " " }) as {
        refused: string;
      }
    ).refused,
    "bad-input",
  );
  world.must({
    name: "assign-job",
    by: operator,
    job: "j1" as JobId,
    user: amelie,
    reason: "she stood there",
  });
  assert.ok("holds" in reserve(world, "j1"));
  assert.ok(
    world.rows.some(
      (row) => row.kind === "audit" && row.act === "job assigned" && row.reason === "she stood there",
    ),
  );
});

test("an ordinary user cannot release another user's job", () => {
  const world = acceptTestJob(createSchool());
  assert.deepEqual(
    world.execute({
      name: "reserve",
      by: { kind: "user", name: "bob" },
      job: "j1" as JobId,
      printer: hall,
      ticket: plainTicket,
      settler: box,
    }),
    { refused: "account-authorization-failed" },
  );
});

test("a card does not release a job that its IPP client has put on hold", () => {
  const world = acceptTestJob(createSchool(), { ...jobOf("j1", buildDocumentFacts(3)), heldByClient: true });
  assert.deepEqual(reserve(world, "j1"), { refused: "job-not-possible" });
  world.must({ name: "change-job", by: byBox, job: "j1" as JobId, heldByClient: false });
  assert.ok("holds" in reserve(world, "j1"));
});

test("releasing a job at a printer that lacks its document format is refused, naming a printer that supports it", () => {
  const world = createSchool();
  const lobby = "lobby" as typeof hall;
  world.must({ name: "set-printer", by: operator, printer: lobby, uri: "folder:/paper/lobby" });
  world.must({
    name: "set-queue",
    by: operator,
    makeDefault: false,
    queue: { name: pages, mode: "pull", printers: [hall, lobby], leastStrength: "named", tell: "auto" },
  });
  world.must({
    name: "report-printer",
    by: byBox,
    printer: lobby,
    capabilities: {
      makeModel: "x",
      formats: ["image/urf"],
      color: true,
      duplex: true,
      copies: 999,
      media: [],
      askedAt: 0,
    },
  });
  const job = jobOf("j1", buildDocumentFacts(1));
  acceptTestJob(world, {
    ...job,
    document: { ...job.document, format: "image/urf" } as NonNullable<typeof job.document>,
  });
  assert.deepEqual(reserve(world, "j1"), {
    refused: "document-format-not-supported",
    with: { name: "hall", format: "image/urf", other: "lobby" },
  });
});

test("the same top-up sent twice is one payment; other content under its id is refused", () => {
  const world = createSchool(money(0));
  const pay = {
    name: "top-up",
    by: operator,
    id: "c-9" as CommandId,
    user: amelie,
    amount: money(50_000),
    reason: "cash",
  } as const;
  assert.deepEqual(world.must(pay), { balance: 50_000 });
  assert.deepEqual(world.must(pay), { balance: 50_000 });
  assert.deepEqual(world.execute({ ...pay, amount: money(60_000) }), { refused: "command-conflict" });
  assert.equal(balance(world), 50_000);
});

test("a balance correction cannot take credit reserved for a print", () => {
  const world = acceptTestJob(createSchool(money(1500)));
  reserve(world, "j1");
  const refused = world.execute({
    name: "adjust",
    by: operator,
    id: "c-2" as CommandId,
    user: amelie,
    amount: money(-1),
    reason: "mistake",
  });
  assert.deepEqual(refused, {
    refused: "account-limit-reached",
    with: { missing: 1, spendable: 0, account: userAccount(amelie) },
  });
});

test("an account cannot be closed mid-print, and closing it deletes held jobs but keeps the balance", () => {
  const world = acceptTestJob(acceptTestJob(createSchool()), jobOf("j2", buildDocumentFacts(1)));
  const { id } = reserve(world, "j1") as Reservation;
  const close = {
    name: "close-user",
    by: operator,
    user: amelie,
    jobs: ["j1", "j2"] as JobId[],
    reason: "left",
  } as const;
  assert.equal((world.execute(close) as { refused: string }).refused, "still-in-use");
  world.must({ name: "settle", by: byBox, reservation: id, evidence: printedEvidence(3) });
  world.must(close);
  assert.equal(world.get(keys.job("j2" as JobId)), undefined);
  assert.equal(balance(world), 48_500);
  assert.deepEqual(world.breaches(), []);
});

test("when two copies of a partly colour job jam after four sides, the user pays for the four cheapest sides", () => {
  const world = acceptTestJob(createSchool(), jobOf("j1", buildDocumentFacts(2, 1)));
  const reservation = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    ticket: { ...plainTicket, copies: 2 },
    settler: box,
  });
  const settled = world.must({
    name: "settle",
    by: byBox,
    reservation: reservation.id,
    evidence: { ...printedEvidence(4, "aborted"), source: "ipp" },
  });
  assert.deepEqual([reservation.quote.total, settled.charged], [6000, 2000]);
});

test("when a mixed A3 and A4 job jams, the user pays for the fewest and cheapest sides that fit the printer's count", () => {
  const a3 = { color: false, size: "a3" } as const;
  const world = acceptTestJob(
    createSchool(),
    jobOf("j1", { ...buildDocumentFacts(2), pages: [a3, a3, a3, ...buildDocumentFacts(2).pages] }),
  );
  const { id, quote } = reserve(world, "j1") as Reservation;
  const { charged, impressions, verified } = world.must({
    name: "settle",
    by: byBox,
    reservation: id,
    evidence: { ...printedEvidence(3, "aborted"), source: "ipp" },
  });
  assert.deepEqual([quote.total, charged, impressions, verified], [4000, 1000, 2, false]);
});

test("a job with very many failed attempts can still be ended in one transaction", () => {
  const world = acceptTestJob(createSchool());
  let tried = 0;
  for (let outcome = reserve(world, "j1"); !isRefusal(outcome); outcome = reserve(world, "j1")) {
    tried += 1;
    world.must({
      name: "void",
      by: byBox,
      job: "j1" as JobId,
      reservation: (outcome as Reservation).id,
      reason: "nothing was sent",
    });
  }
  assert.ok(tried >= 100 && tried < 500, `${tried} attempts`);
  const before = [...world.records.keys()].length;
  world.must({ name: "cancel-job", by: operator, job: "j1" as JobId, reason: "given up" });
  assert.ok(
    before - world.records.size < 512 &&
      ![...world.records.keys()].some((key) => key.startsWith("/q/resolve/")),
  );
});
