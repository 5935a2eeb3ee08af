// Tests the conversion of a document after its release and before it is sent to the printer: what the printer
// gets, and what the user is charged if the conversion fails.
import assert from "node:assert/strict";
import { createReadStream, statSync } from "node:fs";
import { test } from "node:test";
import type { CommandId, JobId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import { packFacts, plainTicket } from "#domain/jobs/document.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Conversion } from "#printing/documents/convert/conversion.ts";
import { withConversion } from "#printing/documents/convert/convert-before-delivery.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { Releases } from "#printing/jobs/release.ts";
import type { PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import type { Spool } from "#printing/spool/spool.ts";
import { systemClock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import {
  buildPrintOrder,
  createRecordingWatcher,
} from "#test/daemon/printing/printers/drivers/driver-fixture.ts";
import { discardingLog } from "#test/daemon/printing/spool-fixture.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";
import { fixture } from "#test/fixtures/make.ts";
import { needs } from "#test/setup/tools.ts";
import { reasonSentence } from "#words/reasons.ts";
import { quietLog } from "../inspect/inspection-fixture.ts";
import { createTestConversion } from "./conversion-fixture.ts";

const able = { makeModel: "", color: true, duplex: true, copies: 99, media: [], askedAt: 1 };
const sent: Evidence = { source: "ipp", final: "completed", impressions: 2, sent: true };

test("an iPhone's raster prints on a PCL printer, and on a PDF printer without Ghostscript", {
  skip: needs("gs"),
}, async (t) => {
  const inspection = createInspection({ clock: systemClock, log: quietLog });
  t.after(() => inspection.close());
  const conversion = await createTestConversion(t);
  const { path, facts } = await fixture("color.urf");
  assert.ok(facts);
  const received: { order: PrintOrder; start: string }[] = [];
  const print = async (
    formats: string[],
    engines: readonly ConversionEngine[],
    color: "auto" | "monochrome",
  ) => {
    const ask = answerQueries({
      engines: () => engines,
      printer: () => partial({ evidence: undefined, capabilities: { ...able, formats } }),
    });
    const deliver = withConversion(
      {
        accounting: { query: ask },
        conversion,
        toPdf: inspection.toPdf,
        site: { language: "en" },
        zone: "UTC",
      },
      async (order) => {
        for await (const piece of order.document()) {
          received.push({ order, start: Buffer.from(piece).toString("latin1", 0, 8) });
          break;
        }
        return sent;
      },
    );
    const order = {
      ...buildPrintOrder(2),
      format: "image/urf" as const,
      bytes: statSync(path).size,
      document: () => createReadStream(path),
    };
    const reservation = {
      ticket: { ...plainTicket, color },
      facts: packFacts(facts),
      quote: partial<Reservation["quote"]>({ ruled: undefined }),
      printer: "hall" as PrinterName,
    };
    return deliver(order, partial({ id: "j" as JobId }), partial(reservation), {
      ...createRecordingWatcher(),
      left: new AbortController().signal,
    });
  };
  await print(["application/vnd.hp-PCL"], ["rasters", "ghostscript"], "monochrome");
  await print(["application/pdf"], ["rasters"], "auto");
  const [pcl, pdf] = received;
  assert.deepEqual([pcl?.order.format, pcl?.start.slice(0, 2)], ["application/vnd.hp-PCL", "\x1bE"]);
  assert.deepEqual([pdf?.order.format, pdf?.start], ["application/pdf", "%PDF-1.7"]);
});

test("a Legal PDF that needs no conversion reaches the printer with its paper named", async () => {
  const media = ["na_letter_8.5x11in", "na_legal_8.5x14in"];
  const capabilities = { ...able, formats: ["application/pdf"], media };
  const query = answerQueries({
    engines: () => [],
    printer: () => partial({ evidence: undefined, capabilities }),
  });
  const received: PrintOrder[] = [];
  const deliver = withConversion(
    {
      accounting: { query },
      conversion: partial({}),
      toPdf: () => assert.fail(),
      site: { language: "en" },
      zone: "UTC",
    },
    async (order) => {
      received.push(order);
      return sent;
    },
  );
  const facts = { pages: "gg", copiesInside: 1, engine: "any" } as const;
  await deliver(
    { ...buildPrintOrder(2), ticket: plainTicket, format: "application/pdf" },
    partial({ id: "j" as JobId }),
    partial({
      quote: partial({ ruled: undefined }),
      ticket: plainTicket,
      facts,
      printer: "hall" as PrinterName,
    }),
    { ...createRecordingWatcher(), left: new AbortController().signal },
  );
  assert.deepEqual(received[0]?.ticket, { ...plainTicket, media: "na_legal_8.5x14in" });
});

test("a failed conversion leaves the job held and uncharged, with a translated reason", async () => {
  const { world, hold, deps } = fakeBox(new ManualClock());
  const operator = { kind: "operator", name: "cli" } as const;
  const ann = "u-ann" as UserId;
  const hall = "hall" as PrinterName;
  world.must({
    name: "set-price",
    by: operator,
    profile: { name: "default" as PriceName, mono: money(500), color: money(2000), sizes: {} },
  });
  world.must({ name: "set-printer", by: operator, printer: hall, uri: "ipp://hall/ipp/print" });
  const capabilities = { ...able, formats: ["image/pwg-raster"] };
  world.must({ name: "report-printer", by: { kind: "box", name: box }, printer: hall, capabilities });
  const queue = {
    name: "main" as QueueName,
    mode: "pull",
    printers: [hall],
    leastStrength: "named",
    tell: "auto",
  } as const;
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

  const accounting: typeof deps.accounting = {
    ...deps.accounting,
    query: answerQueries({ engines: () => ["rasters"] }, deps.accounting),
    execute: deps.accounting.execute,
  };
  const conversion: Conversion = {
    make: () => Promise.reject(new Fault("engine-failed", "it broke", { retry: "later" })),
    order: () => assert.fail("it is no document in a printer's own language"),
    keep: () => assert.fail("it is no driver's file"),
  };
  const deliver = withConversion(
    { accounting, conversion, toPdf: () => assert.fail(), site: { language: "en" }, zone: "UTC" },
    async ({ prepare }) => {
      await prepare?.();
      assert.fail("nothing is sent");
    },
  );
  const spool = partial<Spool>({
    read: () => assert.fail("nothing is read"),
    clearDelivery: async () => undefined,
  });
  const releases = new Releases({ accounting, spool, deliver, clock: deps.clock, log: discardingLog, box });
  const running = await releases.release({ job: job.id, printer: hall, ticket: plainTicket, by: operator });
  assert.ok(!isRefusal(running), JSON.stringify(running));
  const settled = await running.done;
  assert.equal(settled.heldAgain, true);
  const userCredit = accounting.query({ name: "user-credit", user: ann });
  assert.deepEqual([userCredit?.balance, userCredit?.reserved], [50_000, 0]);
  assert.match(reasonSentence("en", "engine-failed") ?? "", /couldn't be converted/);
  assert.match(reasonSentence("fr", "engine-failed") ?? "", /converti/);
});
