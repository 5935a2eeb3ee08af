// Tests cover sheets: printed only on request, with the owner's name spelled correctly, and never blocking
// the document.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName, ReservationId, UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { createCoverSheets } from "#printing/jobs/cover-sheet.ts";
import { createDelivery } from "#printing/jobs/delivery.ts";
import type { PrinterDevice, PrintOrder } from "#printing/printers/drivers/driver-interface.ts";
import { Fault } from "#runtime/faults.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import type { Language } from "#words/index.ts";
import { buildPrintOrder, createRecordingWatcher } from "../printers/drivers/driver-fixture.ts";
import { discardingLog } from "../spool-fixture.ts";

const by = { kind: "operator", name: "cli" } as const;
const printer = "hall" as PrinterName;

/** The printer's response to a cover sheet or a document. */
type PrinterOutcome = "printed" | "refused" | "stopped";

function setUp() {
  let language: Language = "fr";
  const clock = new ManualClock();
  const { deps, world, hold } = fakeBox(clock);
  const { accounting } = deps;
  world.must({
    name: "add-user",
    by,
    user: "u-1" as UserId,
    login: "amelie",
    displayName: "Amélie (3ᵉ B)",
    limited: false,
  });
  const steps: string[] = [];
  const printed: PrintOrder[] = [];
  let outcomes: { sheet: PrinterOutcome; document: PrinterOutcome };
  const device = {
    print: async (order: PrintOrder) => {
      steps.push(order.reference);
      printed.push(order);
      const outcome = outcomes[order.reference.startsWith("cover.") ? "sheet" : "document"];
      if (outcome === "refused") throw new Fault("printer-failed", "no", { retry: "later" });
      if (outcome === "stopped")
        return { source: "ipp", final: "canceled", impressions: 0, sent: true } as const;
      return { source: "ipp", final: "completed", impressions: 1, sent: true } as const;
    },
  } as unknown as PrinterDevice;
  const own = () => void steps.push("of no job");
  const delivery = createDelivery({
    clock,
    log: discardingLog,
    addressOf: () => "ipp://p",
    deviceFor: () => device,
    record: { sending: async () => void steps.push("sending"), handle: async () => undefined },
    cover: createCoverSheets({
      accounting,
      language: () => language,
      zone: "Europe/Paris",
      taking: (same) => same,
      own,
      clock,
      log: discardingLog,
    }),
  });

  const send = async (more: Partial<Job>): Promise<Job> => {
    const before = hold("Exposé", "u-1" as UserId);
    const job = { ...before, id: `${before.id.slice(0, -1)}x` as Job["id"], ...more };
    await accounting.execute({ name: "accept-job", by, job });
    return job;
  };
  /** Releases a job and returns the events, in order. */
  const release = async (
    job: Job,
    document: PrinterOutcome = "printed",
    sheet: PrinterOutcome = "printed",
  ): Promise<readonly string[]> => {
    outcomes = { sheet, document };
    await delivery
      .deliver(
        buildPrintOrder(1, { reference: "r" }),
        job,
        { id: "r" as ReservationId, printer },
        createRecordingWatcher(),
      )
      .catch(() => undefined);
    return steps.splice(0);
  };
  return { send, release, printed, speak: (next: Language) => void (language = next) };
}

test("a cover sheet with name and title prints right before the document, only on request", async () => {
  const { send, release, printed } = setUp();
  const job = await send({ coverSheet: true });
  assert.deepEqual(await release(job), [`cover.${job.id}`, "of no job", "sending", "r"]);
  let text = "";
  for await (const piece of printed[0]?.document() ?? []) text += Buffer.from(piece).toString("latin1");
  assert.match(text, /\(Am\\351lie \\\(3\? B\\\)\) Tj.*\(Expos\\351\) Tj/);
  assert.deepEqual(await release(await send({})), ["sending", "r"]);
});

test("the cover sheet's date follows the box's language without a restart", async () => {
  const { send, release, printed, speak } = setUp();
  const texts: string[] = [];
  for (const language of ["fr", "en"] as const) {
    speak(language);
    await release(await send({ coverSheet: true }));
    let text = "";
    for await (const piece of printed.at(-2)?.document() ?? []) text += Buffer.from(piece).toString("latin1");
    texts.push(text);
  }
  assert.match(texts[0] ?? "", /Expos/);
  assert.notEqual(texts[0], texts[1]);
});

test("a cover sheet that the printer refuses is skipped", async () => {
  const { send, release } = setUp();
  const job = await send({ coverSheet: true });
  assert.deepEqual(await release(job, "printed", "refused"), [`cover.${job.id}`, "sending", "r"]);
});

test("a document that is retried gets one cover sheet, not one for each attempt", async () => {
  const { send, release } = setUp();
  const job = await send({ coverSheet: true });
  assert.deepEqual(await release(job, "refused"), [`cover.${job.id}`, "of no job", "sending", "r"]);
  assert.deepEqual(await release(job, "refused"), ["sending", "r"]);
});

test("a user who cancels after the cover sheet gets no further one until they have printed a page", async () => {
  const { send, release } = setUp();
  const jobs = [
    await send({ coverSheet: true }),
    await send({ coverSheet: true }),
    await send({ coverSheet: true }),
  ] as const;
  assert.deepEqual(await release(jobs[0], "stopped", "stopped"), [`cover.${jobs[0].id}`, "sending", "r"]);
  assert.deepEqual(
    await release(jobs[1], "stopped"),
    ["sending", "r"],
    "stopped half-way, it may have come out",
  );
  assert.deepEqual(await release(jobs[1]), ["sending", "r"]);
  assert.deepEqual(await release(jobs[2]), [`cover.${jobs[2].id}`, "of no job", "sending", "r"]);
});
