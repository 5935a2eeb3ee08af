// Tests retrying a release with its idempotency key after a lost response: one reservation, one delivery and
// the same response.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { CommandId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { Recovery } from "#printing/jobs/crash-recovery.ts";
import { type Deliver, Releases } from "#printing/jobs/release.ts";
import type { PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import type { Spool } from "#printing/spool/spool.ts";
import { Fault } from "#runtime/faults.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { box } from "../state/world.ts";
import { discardingLog } from "./spool-fixture.ts";

const operator = { kind: "operator", name: "cli" } as const;
const ann = "u-ann" as UserId;
const hall = "hall" as PrinterName;
const main = "main" as QueueName;

function setUp() {
  const fake = fakeBox(new ManualClock());
  const { world } = fake;
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: money(500), color: money(2000), sizes: {} },
  });
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "folder:/paper" });
  const queue = { name: main, mode: "pull", printers: [hall], leastStrength: "named", tell: "auto" } as const;
  world.must({ name: "set-queue", by: operator, makeDefault: true, queue });
  world.must({ name: "add-user", by: operator, user: ann, login: "ann", displayName: "Ann", limited: true });
  world.must({
    name: "top-up",
    by: operator,
    id: "c-1" as CommandId,
    user: ann,
    amount: money(50_000),
    reason: "cash",
  });
  return { ...fake, job: fake.hold("letter", ann) };
}

const spool = partial<Spool>({
  read: () => assert.fail("nothing is read"),
  clearDelivery: async () => undefined,
});

test("a job is released once per idempotency key, even if repeated concurrently or after a restart", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  let delivered = 0;
  const deliver: Deliver = async () => {
    delivered++;
    return { source: "ipp", final: "completed", impressions: 2, sent: true };
  };
  const started = (): Releases =>
    new Releases({ accounting, spool, deliver, clock, log: discardingLog, box });
  const releases = started();
  const request = { id: "http.cli.desk-3-0007" as CommandId, job: job.id, printer: hall, by: operator };
  const [one, two] = await Promise.all([releases.releaseOnce(request), releases.releaseOnce(request)]);
  assert.deepEqual(one, two);
  await releases.idle();
  assert.equal(accounting.query({ name: "job", id: job.id }), undefined, "it printed and ended");
  assert.deepEqual(await releases.releaseOnce(request), one);
  assert.deepEqual(await started().releaseOnce(request), one);
  assert.deepEqual(await releases.releaseOnce({ ...request, shown: money(1) }), {
    refused: "command-conflict",
  });
  assert.equal(delivered, 1);
  assert.equal(accounting.query({ name: "user-credit", user: ann })?.balance, 49_000);
});

test("repeating a release request after a restart returns the existing credit reservation and sends nothing to the printer", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  const never: Deliver = async () => assert.fail("recovery knows what was sent");
  const releases = new Releases({ accounting, spool, deliver: never, clock, log: discardingLog, box });
  const request = { id: "http.cli.desk-3-0008" as CommandId, job: job.id, printer: hall, by: operator };
  const made = await accounting.execute({ name: "reserve", settler: box, ...request });
  assert.deepEqual(await releases.releaseOnce(request), made);
  assert.equal(releases.knows(job.id), false);
});

const flushPromises = async (): Promise<void> => {
  for (let n = 0; n < 20; n++) await new Promise((resolve) => setImmediate(resolve));
};
const printed: Evidence = { source: "paper-log", final: "completed", impressions: 2, sent: true };
const nothingSent: Evidence = { source: "quote", final: "aborted", sent: false };
const printerOffFault = new Fault("printer-failed", "no answer", { retry: "later" });

/**
 * Sets up a spool that pauses while it removes the record of a finished delivery: it signals when it starts,
 * and finishes only when the test allows. Meanwhile the next job waits in the printer's queue.
 */
function setUpPausedCleanup(
  accounting: Accounting,
  clock: ManualClock,
  first: (order: PrintOrder) => Promise<Evidence> = () => Promise.reject(printerOffFault),
) {
  const clearing = Promise.withResolvers<void>();
  const cleared = Promise.withResolvers<void>();
  const lane = Promise.withResolvers<Evidence>();
  const log: string[] = [];
  const deliver: Deliver = (order, _job, { attempt }) => {
    log.push(`attempt ${attempt}`);
    return attempt === 1 ? first(order) : lane.promise;
  };
  const slow = {
    // biome-ignore lint/correctness/useYield: it fails before its first byte
    read: async function* () {
      throw new Fault("data-damaged", "not what was written", { retry: "never" });
    },
    deliveryOf: async () => undefined,
    deliveryIds: async () => [],
    clearDelivery: async () => {
      clearing.resolve();
      await cleared.promise;
      log.push("cleared");
    },
  };
  const releases = new Releases({ accounting, spool: slow, deliver, clock, log: discardingLog, box });
  const recall = async (): Promise<never> => assert.fail("nothing was sent");
  const recovery = new Recovery({
    accounting,
    spool: slow,
    releases,
    recall,
    clock,
    log: discardingLog,
    box,
  });
  return {
    releases,
    recovery,
    clearing: clearing.promise,
    letClear: cleared.resolve,
    print: () => lane.resolve(printed),
    log,
  };
}

test("a job released again while its failed attempt is being cleaned up prints after the cleanup and is charged once", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  const { releases, recovery, clearing, letClear, print, log } = setUpPausedCleanup(
    accounting,
    clock as ManualClock,
  );
  assert.ok(
    !isRefusal(await releases.release({ job: job.id, printer: hall, ticket: plainTicket, by: operator })),
  );
  await clearing;
  const again = releases.releaseOnce({
    id: "http.cli.desk-3-0009" as CommandId,
    job: job.id,
    printer: hall,
    by: operator,
  });
  await flushPromises();
  assert.deepEqual(log, ["attempt 1"], "what is cleared may be the second attempt's");
  letClear();
  const reserved = await again;
  assert.ok(!isRefusal(reserved));
  await flushPromises();
  await recovery.pass();
  assert.deepEqual(
    [accounting.query({ name: "job", id: job.id })?.reservation, releases.knows(job.id)],
    [reserved.id, true],
  );
  print();
  await releases.idle();
  assert.deepEqual(log, ["attempt 1", "cleared", "attempt 2"]);
  assert.equal(accounting.query({ name: "user-credit", user: ann })?.balance, 49_000);
});

test("a job released again just before its first attempt fails is sent only after that attempt's cleanup", async () => {
  const { deps, job } = setUp();
  const { clock } = deps;
  const request = Promise.withResolvers<void>();
  const accounting: Accounting = {
    ...deps.accounting,
    execute: async (command) => {
      if (command.id === key) await request.promise;
      return deps.accounting.execute(command);
    },
  };
  const key = "http.cli.desk-3-0010" as CommandId;
  const first = Promise.withResolvers<Evidence>();
  const { releases, recovery, clearing, letClear, print, log } = setUpPausedCleanup(
    accounting,
    clock as ManualClock,
    () => first.promise,
  );
  assert.ok(
    !isRefusal(await releases.release({ job: job.id, printer: hall, ticket: plainTicket, by: operator })),
  );
  const again = releases.releaseOnce({ id: key, job: job.id, printer: hall, by: operator });
  await flushPromises();
  first.resolve(nothingSent);
  await clearing;
  request.resolve();
  await flushPromises();
  await recovery.pass();
  assert.deepEqual(log, ["attempt 1"]);
  letClear();
  assert.ok(!isRefusal(await again));
  await recovery.pass();
  print();
  await releases.idle();
  assert.deepEqual(log, ["attempt 1", "cleared", "attempt 2"]);
  assert.equal(accounting.query({ name: "user-credit", user: ann })?.balance, 49_000);
});

test("a document found damaged in one print attempt is refused at the next release, before credit is reserved again", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  const reads = async (order: PrintOrder): Promise<Evidence> => {
    for await (const _chunk of order.document()) assert.fail("damaged from its first byte");
    return printed;
  };
  const { releases, clearing, letClear, log } = setUpPausedCleanup(accounting, clock as ManualClock, reads);
  assert.ok(
    !isRefusal(await releases.release({ job: job.id, printer: hall, ticket: plainTicket, by: operator })),
  );
  await clearing;
  const again = releases.releaseOnce({
    id: "http.cli.desk-3-0015" as CommandId,
    job: job.id,
    printer: hall,
    by: operator,
  });
  await flushPromises();
  letClear();
  assert.deepEqual(await again, { refused: "document-damaged" });
  assert.deepEqual(log, ["attempt 1", "cleared"]);
});

test("a job released while crash recovery cleans up its last attempt is sent only after that cleanup", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  const { releases, clearing, letClear, print, log } = setUpPausedCleanup(accounting, clock as ManualClock);
  const left = await accounting.execute({
    name: "reserve",
    settler: box,
    job: job.id,
    printer: hall,
    ticket: plainTicket,
    by: operator,
  });
  assert.ok(!isRefusal(left));
  const reservation = accounting.query({ name: "reservation", id: left.id });
  assert.ok(reservation);
  const ended = releases.settle(job.id, reservation, nothingSent);
  await clearing;
  const again = releases.releaseOnce({
    id: "http.cli.desk-3-0011" as CommandId,
    job: job.id,
    printer: hall,
    by: operator,
  });
  await flushPromises();
  assert.deepEqual(log, []);
  letClear();
  await Promise.all([ended, again]);
  print();
  await releases.idle();
  assert.deepEqual(log, ["cleared", "attempt 2"]);
});

test("reusing the idempotency key of a failed job release is refused while the job exists", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  const started = (deliver: Deliver): Releases =>
    new Releases({ accounting, spool, deliver, clock, log: discardingLog, box });
  const request = { id: "http.cli.desk-3-0012" as CommandId, job: job.id, printer: hall, by: operator };
  const left = await accounting.execute({ name: "reserve", settler: box, ...request });
  assert.ok(!isRefusal(left));
  const releases = started(() => Promise.reject(printerOffFault));
  const nothing = {
    deliveryOf: async () => undefined,
    deliveryIds: async () => [],
    clearDelivery: async () => undefined,
  };
  const recall = async (): Promise<never> => assert.fail("nothing was sent");
  await new Recovery({ accounting, spool: nothing, releases, recall, clock, log: discardingLog, box }).pass();
  const voided = { refused: "job-not-possible", with: { reservation: left.id } };
  assert.deepEqual(await releases.releaseOnce(request), voided);
  assert.equal(accounting.query({ name: "job", id: job.id })?.state, "pending-held");

  const other = { ...request, id: "http.cli.desk-3-0013" as CommandId };
  const tried = await releases.releaseOnce(other);
  assert.ok(!isRefusal(tried));
  await releases.idle();
  assert.deepEqual(await releases.releaseOnce(other), {
    refused: "job-not-possible",
    with: { reservation: tried.id },
  });

  const last = started(async () => printed);
  assert.ok(!isRefusal(await last.releaseOnce({ ...request, id: "http.cli.desk-3-0014" as CommandId })));
  await last.idle();
  assert.equal(accounting.query({ name: "user-credit", user: ann })?.balance, 49_000);
});

test("of three concurrent releases of one job, one with an outdated price is refused, the next prints and the last is refused", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  const deliver: Deliver = async () => ({ source: "ipp", final: "completed", impressions: 2, sent: true });
  const releases = new Releases({ accounting, spool, deliver, clock, log: discardingLog, box });
  const request = { job: job.id, printer: hall, ticket: plainTicket, by: operator };
  const answers = await Promise.all([
    releases.release({ ...request, shown: money(1) }),
    releases.release(request),
    releases.release(request),
  ]);
  assert.deepEqual(
    answers.map((answer) => (isRefusal(answer) ? answer.refused : "prints")),
    ["price-changed", "prints", "job-not-possible"],
  );
  await releases.idle();
});

test("a PIN-protected job cannot be released until its PIN is entered", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  await accounting.execute({
    name: "cancel-job",
    by: operator,
    job: job.id,
    reason: "sent again with a PIN",
  });
  const locked = {
    ...job,
    id: `${job.id.slice(0, -1)}${job.id.endsWith("0") ? "1" : "0"}` as typeof job.id,
    pin: "hash",
  };
  await accounting.execute({ name: "accept-job", by: operator, job: locked });
  let isTyped = false;
  const deliver: Deliver = async () => ({ source: "ipp", final: "completed", impressions: 2, sent: true });
  const releases = new Releases({
    accounting,
    spool,
    deliver,
    clock,
    log: discardingLog,
    box,
    locked: () => !isTyped,
  });
  const request = { job: locked.id, printer: hall, by: operator };
  const once = (key: string) => releases.releaseOnce({ ...request, id: `http.cli.${key}` as CommandId });
  const owner = { kind: "user", name: "ann" } as const;
  assert.deepEqual(
    await releases.release({ ...request, by: owner, ticket: plainTicket }),
    refuse("job-password-wait"),
  );
  const result = await once("1");
  assert.ok(isRefusal(result));
  assert.match(
    refusalSentence("en", result, "EUR"),
    /only its owner can type/,
    "who releases it for them cannot know it",
  );
  isTyped = true;
  assert.ok(isRefusal(await once("3")), "it opens the job for its owner alone");
  const byOwner = () => releases.releaseOnce({ ...request, by: owner, id: "http.ann.2" as CommandId });
  assert.ok(!isRefusal(await byOwner()));
  isTyped = false;
  assert.ok(!isRefusal(await byOwner()), "asked for once more it is the same release");
  await releases.idle();
});

test("a job that is about to be deleted is not released", async () => {
  const { deps, job } = setUp();
  const { accounting, clock } = deps;
  const deliver: Deliver = () => assert.fail("nothing is sent");
  const leaving = new Set([job.id]);
  const releases = new Releases({
    accounting,
    spool,
    deliver,
    clock,
    log: discardingLog,
    box,
    isLeaving: (id) => leaving.has(id),
  });
  const request = { job: job.id, printer: hall, by: operator };
  assert.deepEqual(
    await releases.releaseOnce({ ...request, id: "c-2" as CommandId }),
    refuse("job-not-found"),
  );
  assert.deepEqual(await releases.release({ ...request, ticket: plainTicket }), refuse("job-not-found"));
  assert.equal(accounting.query({ name: "job", id: job.id })?.reservation, undefined);
});

test("a private job is refused to the desk, and cannot be given to somebody else", async () => {
  const { deps, hold } = setUp();
  const { id: job, ticket } = hold("medical", ann, { confidential: true });
  const { accounting } = deps;
  const deliver: Deliver = () => assert.fail("nothing is printed");
  const releases = new Releases({ accounting, spool, deliver, clock: deps.clock, log: discardingLog, box });
  const refusal = refuse("account-authorization-failed", { ownerOnly: 1 });
  assert.deepEqual(await releases.release({ job, printer: hall, ticket, by: operator }), refusal);
  const assignment = { by: operator, job, user: "u-bob" as UserId, reason: "asked" };
  assert.deepEqual(await accounting.execute({ name: "assign-job", ...assignment }), refusal);
});
