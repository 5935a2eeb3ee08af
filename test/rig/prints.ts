// Compares the submitted documents with the printed paper. No accepted document is lost. Nothing prints
// unless a user released it for printing, or more often than it was released. The amount charged matches the
// paper.
import { isMoneyRow, type JobRow, type MoneyRow, type Row } from "#domain/money/ledger.ts";
import type { PaperEntry } from "#test/fakes/printer.ts";
import type { SiteFacts } from "./final-state.ts";
import type { History, Submission } from "./history.ts";
import { sidePrice } from "./workload.ts";

/**
 * If a run submits at least this many documents, some of them must have been released for printing. Otherwise
 * the run did not test printing at all.
 */
const manyDocuments = 50;

export function* printViolations(
  history: History,
  found: SiteFacts,
  rows: readonly Row[],
): Generator<string> {
  const ends = rows.filter((row): row is JobRow => row.kind === "job");
  const byTitle = Map.groupBy(ends, ({ title }) => title);
  // A number belongs to the box that took the job. Another box ends the job if that one is replaced.
  const byNumber = Map.groupBy(ends, ({ spoolBox, box, number }) =>
    toJobKey({ box: spoolBox ?? box, number }),
  );
  const paidFor = Map.groupBy(rows.filter(isMoneyRow), ({ job }) => job ?? "");
  const releasesById = Map.groupBy(
    history.releases.filter(({ outcome }) => outcome !== "refused"),
    ({ id }) => id,
  );
  const waiting = new Set(found.boxes[0]?.jobs.map(({ title }) => title));
  const idOfBox = new Map(found.boxes.map(({ name, id }) => [name, id]));
  const sides = Map.groupBy(found.paper, ({ mark }) => mark);
  for (const submission of history.submissions) {
    const { id, boxes, number } = submission;
    const [box = ""] = boxes;
    const here = byNumber.get(toJobKey({ box: idOfBox.get(box) ?? box, number: number ?? 0 })) ?? [];
    const ended = [...new Set([...(byTitle.get(id) ?? []), ...here])];
    const paper = sides.get(id) ?? [];
    sides.delete(id);
    yield* keptOnce(
      submission,
      ended.filter(({ restJob }) => restJob === undefined),
      waiting.has(id),
    );
    yield* releaseViolations(releasesById.get(id)?.length ?? 0, submission, paper);
    const jobs = new Set(ended.map(({ job }) => job));
    yield* chargeViolations(
      submission,
      ended,
      paper,
      [...jobs].flatMap((job) => paidFor.get(job) ?? []),
    );
  }
  const taken = history.submissions.filter(({ outcome }) => outcome === "done").length;
  if (taken >= manyDocuments && found.paper.length === 0)
    yield `of ${taken} documents some should have been printed; there is no paper`;
  for (const [title, paper] of sides) yield `${paper.length} sides of ${title} came out; nobody sent it`;
}

const toJobKey = ({ box, number }: { readonly box: string; readonly number: number }): string =>
  `${box} ${number}`;

function* keptOnce(
  { id, outcome, boxes }: Submission,
  ended: readonly JobRow[],
  waits: boolean,
): Generator<string> {
  const where = `document ${id} (${outcome}, at ${boxes[0]})`;
  if (outcome === "done" && !waits && ended.length === 0)
    yield `${where} should wait or have ended; nobody knows it`;
  if (ended.length > 1 || (waits && ended.length > 0))
    yield `${where} should end once; it ended ${ended.length} times${waits ? " and still waits" : ""}`;
  if (outcome === "refused" && (waits || ended.length > 0))
    yield `${where} should be nowhere; it ${waits ? "waits" : "ended"}`;
}

function* releaseViolations(
  releaseCount: number,
  { id, pages }: Submission,
  paper: readonly PaperEntry[],
): Generator<string> {
  const times = new Set(paper.map(({ job }) => job)).size;
  if (times > releaseCount)
    yield `document ${id} was released ${releaseCount} times; the printer printed it ${times} times`;
  if (paper.length > pages * releaseCount)
    yield `document ${id} of ${pages} sides was released ${releaseCount} times; ${paper.length} sides came out`;
}

/** Checks the charges; `rows` are the ledger rows of these jobs. */
function* chargeViolations(
  { id }: Submission,
  ended: readonly JobRow[],
  paper: readonly PaperEntry[],
  rows: readonly MoneyRow[],
): Generator<string> {
  const paid = rows
    .flatMap(({ legs }) => legs.filter(({ n }) => n !== undefined))
    .reduce((sum, { amount }) => sum - amount, 0);
  const chargedAmount = ended.reduce((sum, row) => sum + row.charged, 0);
  const due = paper.length * sidePrice;
  if (paid !== due)
    yield `${paper.length} sides of document ${id} came out and ${due} should be paid; ${paid} was`;
  if (chargedAmount !== paid)
    yield `document ${id}: its end should say what was paid, ${paid}; it says ${chargedAmount}`;
}
