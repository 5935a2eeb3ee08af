// Tests a whole release, from the card tap to the ledger, at a printer on a raw TCP port. The user is charged
// for the pages that the printer counted.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { CommandId, JobId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import { plainTicket } from "#domain/jobs/document.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import { createDelivery } from "#printing/jobs/delivery.ts";
import { Releases, type RunningRelease } from "#printing/jobs/release.ts";
import { openPrinter } from "#printing/printers/drivers/registry.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { createFastClock } from "#test/fakes/clock.ts";
import { type PjlPrinterOptions, startPjlPrinter } from "#test/fakes/printers/pjl-printer.ts";
import { box } from "../state/world.ts";
import { discardingLog } from "./spool-fixture.ts";

const operator = { kind: "operator", name: "cli" } as const;
const ann = "u-ann" as UserId;
const hall = "hall" as PrinterName;
const main = "main" as QueueName;

/** Sets up Ann with 5.00 and a two-page letter that costs 0.10. */
async function setUp(t: TestContext, options: PjlPrinterOptions) {
  const printer = await startPjlPrinter({ pages: 2, ...options });
  t.after(() => printer.close());
  const fake = fakeBox();
  const { world, deps } = fake;
  const clock = createFastClock(50);
  const uri = `socket://127.0.0.1:${printer.port}`;
  const device = openPrinter(uri, {
    clock,
    trust: { accept: async () => true, forget: async () => undefined },
  });
  assert.ok(!isRefusal(device));
  const profile = { name: "default" as PriceName, mono: money(500), color: money(2000), sizes: {} };
  world.must({ name: "set-price", by: operator, profile });
  world.must({ name: "set-printer", by: operator, printer: hall, uri });
  const capabilities = await device.capabilities(AbortSignal.timeout(10_000));
  world.must({ name: "report-printer", by: { kind: "box", name: box }, printer: hall, capabilities });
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

  const handles = new Map<JobId, string>();
  const record = {
    sending: async () => undefined,
    handle: async (job: JobId, handle: string) => void handles.set(job, handle),
  };
  const delivery = createDelivery({
    clock,
    log: discardingLog,
    addressOf: () => uri,
    deviceFor: () => device,
    record,
  });
  const spool = {
    read: async function* () {
      yield Buffer.from("%PDF-1.7");
    },
    deliveryOf: async () => undefined,
    clearDelivery: async () => undefined,
  };
  const releases = new Releases({
    accounting: deps.accounting,
    spool,
    deliver: delivery.deliver,
    clock,
    log: discardingLog,
    box,
  });
  const release = async (): Promise<RunningRelease> => {
    const running = await releases.release({
      job: fake.hold("letter", ann).id,
      printer: hall,
      ticket: plainTicket,
      by: operator,
    });
    assert.ok(!isRefusal(running));
    return running;
  };
  return {
    printer,
    handles,
    release,
    userCredit: () => deps.accounting.query({ name: "user-credit", user: ann }),
  };
}

test("a job on a raw TCP printer is charged by the pages that the printer reported", async (t) => {
  const { printer, handles, release, userCredit } = await setUp(t, {});
  const running = await release();
  await running.done;
  assert.deepEqual([printer.paper.length, userCredit()?.balance, userCredit()?.reserved], [2, 49_000, 0]);
  assert.equal(handles.get(running.job.id), "counter:1000");
});

test("after an unattended jam only the one printed page is charged", async (t) => {
  const { printer, release, userCredit } = await setUp(t, {});
  printer.jam(1);
  const running = await release();
  const reasons = new Promise((resolve) =>
    running.follow((now) => now.state === "stopped" && resolve(now.reasons)),
  );
  assert.deepEqual(await reasons, ["media-jam"]);
  running.leave();
  await running.done;
  assert.deepEqual([printer.paper.length, userCredit()?.balance, userCredit()?.reserved], [1, 49_500, 0]);
});

test("a job on a printer with no back channel is charged the quoted price", async (t) => {
  const { printer, release, userCredit } = await setUp(t, { mute: true });
  const running = await release();
  const settled = await running.done;
  assert.deepEqual([printer.paper.length, userCredit()?.balance], [2, 49_000]);
  assert.equal(settled.verified, false);
});
