// Tests what a printer's rejection of one document teaches the box.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { type Evidence, rejectedReason } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Habit } from "#domain/printers/printer-habits.ts";
import { withResending } from "#printing/jobs/resending.ts";
import { answerQueries, partial } from "#test/fakes/partial.ts";
import { buildPrintOrder } from "../printers/drivers/driver-fixture.ts";

async function listHabitsLearnt(counts: Pick<Evidence, "impressions">): Promise<Habit[]> {
  const learnt: Habit[] = [];
  const deliver = withResending(
    {
      accounting: { query: answerQueries({ printer: () => undefined }) },
      habits: {
        of: () => [],
        learn: async (_, habits) => void learnt.push(...habits),
        forget: async () => undefined,
      },
    },
    async () => ({ source: "ipp", final: "aborted", sent: true, reasons: [rejectedReason], ...counts }),
  );
  const { signal } = new AbortController();
  await deliver(
    { ...buildPrintOrder(5), format: "application/pdf" },
    partial<Job>({}),
    partial<Reservation>({ original: undefined, printer: "hall" as PrinterName }),
    { signal, left: signal, progress: () => undefined },
  );
  return learnt;
}

test("a printer that fails in the middle of one PDF still gets other people's PDFs", async () => {
  assert.deepEqual(await listHabitsLearnt({ impressions: 3 }), []);
  assert.deepEqual(await listHabitsLearnt({}), ["rejects:application/pdf"]);
});
