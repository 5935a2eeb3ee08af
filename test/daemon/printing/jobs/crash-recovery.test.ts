// Tests that credit reserved for a print is always charged or freed in the end, whatever happened to the
// record of the job's delivery to the printer.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { CommandId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { Recovery } from "#printing/jobs/crash-recovery.ts";
import { Releases } from "#printing/jobs/release.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { createTempDirectory, discardingLog, openSpool } from "../spool-fixture.ts";

const operator = { kind: "operator", name: "cli" } as const;
const ann = "u-ann" as UserId;
const hall = "hall" as PrinterName;
const main = "main" as QueueName;

test("a job whose record of being sent to the printer is damaged is neither charged nor resent, and is listed for review", async (t) => {
  const clock = new ManualClock();
  const { deps, world, hold } = fakeBox(clock);
  const { accounting } = deps;
  const price = { name: "default" as PriceName, mono: money(500), color: money(2000), sizes: {} };
  world.must({ name: "set-price", by: operator, profile: price });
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
  const job = hold("letter", ann);
  const reserve = {
    name: "reserve",
    by: operator,
    job: job.id,
    printer: hall,
    ticket: plainTicket,
    settler: box,
  } as const;
  const reservation = await accounting.execute<"reserve">(reserve);
  assert.ok(!isRefusal(reservation));

  const directory = await createTempDirectory(t);
  const spool = await openSpool(t, directory);
  await spool.markSending(job.id, { reservation: reservation.id, at: clock.now() });
  await writeFile(join(directory, `${job.id}.delivery`), "xxxxxxxx not what was written\n");
  const never = async (): Promise<never> =>
    assert.fail("without a handle nobody is asked, and nothing is sent");
  const releases = new Releases({ accounting, spool, deliver: never, clock, log: discardingLog, box });
  const recovery = new Recovery({
    accounting,
    spool,
    releases,
    recall: never,
    clock,
    log: discardingLog,
    box,
  });
  await recovery.pass();

  assert.deepEqual(accounting.query({ name: "reservations" }), []);
  assert.deepEqual(accounting.query({ name: "user-credit", user: ann })?.spendable, 50_000);
  assert.equal(accounting.query({ name: "ended-job", id: job.id })?.review, "printer-lost");
});
