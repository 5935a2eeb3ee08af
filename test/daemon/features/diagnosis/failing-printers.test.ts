// Tests the findings about printers that answer, but do not print or cannot be used.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { isRefusal } from "#domain/refusal.ts";
import { checkFailingPrinters } from "#features/diagnosis/findings/failing-printers.ts";
import type { DiagnosisContext } from "#features/diagnosis/service.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";
import {
  createArrivalsFixture,
  hall,
  onePagePrinted,
  operator,
  second,
} from "#test/daemon/printing/arrivals-fixture.ts";
import { fakeBooks } from "#test/fakes/api/api-books.ts";

const unsent = (reason: string): Evidence => ({
  source: "quote",
  final: "aborted",
  sent: false,
  reasons: [reason],
});
const silentAbort: Evidence = { source: "paper-log", final: "aborted", sent: true, impressions: 0 };

/** Releases one job once for each report of the printer, and returns the findings. */
async function findAfter(reports: readonly Evidence[], state = "idle"): Promise<string[]> {
  const it = createArrivalsFixture("pull", reports);
  const arrivals = it.begin();
  arrivals.accepted(it.job);
  await it.live(arrivals, 5 * second);
  for (const _ of reports) {
    const running = await it.releases.release({
      job: it.job.id,
      printer: hall,
      ticket: it.job.ticket,
      by: operator,
    });
    assert.ok(!isRefusal(running));
    await running.done;
  }
  const printers = { condition: () => ({ state, reasons: [] }) };
  const context = { ...it, books: fakeBooks(it.world, new Set()), printers } as unknown as DiagnosisContext;
  return (await checkFailingPrinters(context, "en")).map(
    ({ level, code, facts, remedy }) => `${level}: ${code === "printer-fails" && facts.reasons}. ${remedy}`,
  );
}

const password = unsent("printer-wants-password");
const noPaper = unsent("media-empty-error");
const stoppedByPerson = { ...unsent("job-canceled-by-user"), stoppedBy: operator };

for (const [story, reports, expected] of [
  ["one failure", [password], /^$/],
  [
    "two refusals for a password",
    [password, password],
    /^needs: it needs a password.*Enter its user and password/,
  ],
  [
    "two aborts without a reason",
    [silentAbort, silentAbort],
    /^needs: it gave up without giving a reason\. Try another address/,
  ],
  [
    "two rejected documents with a stop between",
    [unsent("printer-rejects-document"), stoppedByPerson, unsent("printer-rejects-document")],
    /Choose another format/,
  ],
  ["two failures and a print", [password, password, onePagePrinted], /^$/],
  ["two stops by a person", [stoppedByPerson, stoppedByPerson], /^$/],
  ["two failures for lack of paper", [noPaper, noPaper], /^$/],
  ["two failures of the box", [unsent("engine-failed"), unsent("out-of-memory")], /^$/],
  ["two jobs that found it busy", [unsent("printer-busy"), unsent("printer-busy")], /^advice: it is busy/],
] as const)
  test(`after ${story}, the operator gets ${expected.test("") ? "no finding" : "the cause and the way round"}`, async () => {
    assert.match((await findAfter(reports)).join("|"), expected);
  });

test("a printer that is off has its own finding, and no second one for the prints that it failed", async () => {
  const off = unsent("printer-unreachable");
  assert.deepEqual(await findAfter([off, off], "unreachable"), []);
});

test("only a printer that gave no answer is said not to answer", async () => {
  await using it = await startTestApi((box) => {
    const reasonsByName = { hall: [], annex: ["printer-tls-failed"] };
    const printers = Object.entries(reasonsByName).map(([name, reasons]) => ({
      name: name as PrinterName,
      state: "unreachable" as const,
      reasons,
    }));
    for (const { name } of printers)
      box.world.must({ name: "set-printer", by: operator, printer: name, uri: `ipp://${name}/ipp/print` });
    box.status = { printers };
  });
  const { json } = await requestApi(it.socket, "GET", "/api/v1/findings", {
    headers: { "accept-language": "en" },
  });
  const sentences = json.findings.map(({ sentence }: { sentence: string }) => sentence);
  assert.deepEqual(sentences.filter((each: string) => /answer|can't use/.test(each)).sort(), [
    "The box can't use annex: the secure connection to it failed.",
    "hall doesn't answer.",
  ]);
});
