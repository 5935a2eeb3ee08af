// Tests how long the box waits for a printer that does not take a print yet, and that it never sends a page twice.
import assert from "node:assert/strict";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import type { PrinterDevice, PrinterStatus } from "#printing/printers/drivers/driver-interface.ts";
import { maxSilenceMs, withPassingTroubleWaitedOut } from "#printing/printers/passing-trouble.ts";
import { waitForNextTurn } from "#runtime/event-loop.ts";
import { type PrinterTrouble, printerFault } from "#runtime/faults.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { buildPrintOrder, createRecordingWatcher } from "./drivers/driver-fixture.ts";

interface Trouble {
  readonly trouble: PrinterTrouble;
  readonly lastsMs: number;
  readonly status?: PrinterStatus;
  /** What the printer does with the document before it fails. */
  readonly document?: "reads" | "refuses";
  readonly silentSince?: number;
}

async function printDuring({ trouble, lastsMs, status, document, silentSince }: Trouble) {
  const clock = new ManualClock();
  const startedAt = clock.monotonic();
  let tries = 0;
  const device: PrinterDevice = {
    capabilities: () => assert.fail("no question"),
    recall: () => assert.fail("no restart"),
    status: async () => status ?? { state: "idle", reasons: [] },
    async print(order, watcher) {
      tries += 1;
      if (clock.monotonic() - startedAt >= lastsMs) {
        await buffer(order.document());
        return { source: "ipp", final: "completed", sent: true };
      }
      if (document) await buffer(order.document());
      if (document === "refuses") await watcher.refused?.();
      throw printerFault("not now", "later", trouble);
    },
  };
  const watcher = createRecordingWatcher();
  let end: { readonly outcome: unknown; readonly afterMs: number } | undefined;
  const noteEnd = (outcome: unknown): void =>
    void (end = { outcome, afterMs: clock.monotonic() - startedAt });
  withPassingTroubleWaitedOut(device, { clock, silentSince: () => silentSince })
    .print(buildPrintOrder(1), watcher)
    .then(
      ({ final }) => noteEnd(final),
      (error) => noteEnd(error.trouble),
    );
  for (await waitForNextTurn(); end === undefined; await waitForNextTurn()) clock.advance(1_000);
  return { ...end, tries, updates: watcher.updates };
}

test("a printer that refuses connections for a minute gets the print, and its owner reads why it waits", async () => {
  const { outcome, updates } = await printDuring({ trouble: "printer-unreachable", lastsMs: 60_000 });
  assert.deepEqual(
    [outcome, updates[0]],
    ["completed", { state: "waiting", reasons: ["printer-unreachable"] }],
  );
});

test("a printer that has woken is no longer said not to answer while it takes the document", async () => {
  const { updates } = await printDuring({ trouble: "printer-unreachable", lastsMs: 5_000 });
  assert.deepEqual(updates.at(-1), { state: "sending" });
});

test("a printer that stays silent is given up, and at once if it has long been off", async () => {
  const silent = { trouble: "printer-unreachable", lastsMs: Number.POSITIVE_INFINITY } as const;
  const first = await printDuring(silent);
  assert.deepEqual([first.outcome, first.afterMs >= maxSilenceMs], ["printer-unreachable", true]);
  const later = await printDuring({ ...silent, silentSince: Number.NEGATIVE_INFINITY });
  assert.deepEqual([later.outcome, later.tries], ["printer-unreachable", 1]);
});

test("a printer without paper that takes no job is waited for under its own reason", async () => {
  const status = { state: "stopped", reasons: ["media-empty-error"] } as const;
  const { outcome, updates } = await printDuring({
    trouble: "printer-not-accepting",
    lastsMs: 150_000,
    status,
  });
  assert.deepEqual(
    [outcome, updates[0]?.reasons],
    ["completed", ["media-empty-error", "printer-not-accepting"]],
  );
});

test("a printer's own error is waited out during a jam, and only briefly otherwise", async () => {
  const error = { trouble: "printer-error", lastsMs: 100_000 } as const;
  const jammed = await printDuring({ ...error, status: { state: "stopped", reasons: ["media-jam"] } });
  assert.deepEqual([jammed.outcome, (await printDuring(error)).outcome], ["completed", "printer-error"]);
});

test("a document that was read is sent again only if the printer itself refused it", async () => {
  const busy = { trouble: "printer-busy", lastsMs: 10_000 } as const;
  const read = await printDuring({ ...busy, document: "reads" });
  assert.deepEqual([read.outcome, read.tries], ["printer-busy", 1]);
  assert.equal((await printDuring({ ...busy, document: "refuses" })).outcome, "completed");
});
