// Reads the ledger for handlers. Searches through many rows run in worker threads.
import { BookReview, type Books, type Keeper, type Reading, type Searches, type Verifier } from "./index.ts";
import {
  approvalOf,
  type CommandId,
  correctionOf,
  type JobId,
  refundOf,
  type ReservationId,
  type RowId,
} from "../domain/ids.ts";
import { listVat, paymentRateAt, type Vat } from "../domain/vat.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Accounting } from "../accounting.ts";

/** The ledger. Searches through many rows run in a thread of their own. */
export interface LedgerReader
  extends Omit<Searches, "clearRows" | "personRows">,
    Pick<
      Books,
      | "statement"
      | "tillRows"
      | "archive"
      | "archiveRows"
      | "entries"
      | "entry"
      | "jobsByNumber"
      | "rowsAfter"
    > {
  readonly rowCount: number;
  /** Calls when the ledger has the rows up to a revision, a moment after the state told of them. The answer stops the calls. */
  readonly follow: Keeper["follow"];
  /** One JSON row a line, oldest first. */
  dump(): Iterable<string>;
  readonly verify: Verifier["run"];
  readonly mistakes: BookReview["mistakes"];
  /** VAT that a correcting entry added to a row. */
  correctedVat(row: RowId): readonly Vat[];
  /** The verification under way, and the result of the last. */
  verification(): {
    readonly running?: NonNullable<Verifier["running"]>;
    readonly last?: NonNullable<Verifier["last"]>;
  };
  readonly endedJob: Books["findJob"];
  /** Says whether an ended job was refunded, or its charge approved. */
  isLookedAt(job: JobId, reservation: ReservationId | undefined): boolean;
  readonly chargesOfJob: Books["chargesOfJob"];
}

/** Open pages ask again at each change: while one answer is under way, all who ask the same wait for it. */
function oneAtOnce<Given extends readonly unknown[], Answer>(
  ask: (...given: Given) => Promise<Answer>,
): typeof ask {
  const under = new Map<string, Promise<Answer>>();
  return (...given) => {
    const key = JSON.stringify(given);
    const answer = under.get(key) ?? ask(...given).finally(() => under.delete(key));
    under.set(key, answer);
    return answer;
  };
}

/** The ledger file, and the parts that write, verify and search it. */
export interface OpenLedger {
  readonly books: Books;
  readonly keeper: Keeper;
  readonly verifier: Verifier;
  /** The thread for lists. */
  readonly reading: Reading;
}

interface LedgerParts extends OpenLedger {
  readonly clock: Clock;
  readonly accounting: Pick<Accounting, "query">;
  /** The thread for reports: the first report of a large ledger takes a while, and lists must not wait for it. */
  readonly reporting: Reading;
}

export function createLedgerReader({
  books,
  keeper,
  verifier,
  clock,
  accounting,
  reading,
  reporting,
}: LedgerParts): LedgerReader {
  const rateAt = (at: number): number | undefined => paymentRateAt(accounting.query({ name: "vat" }), at);
  const review = new BookReview({ books, rateAt, pause: () => clock.sleep(0) });
  return {
    follow: (tell) => keeper.follow(tell),
    dump: () => books.dump(),
    verify: () => verifier.run(),
    mistakes: () => review.mistakes(),
    correctedVat: (row) =>
      books.findCommand(correctionOf(row)).flatMap((entry) => (entry.kind === "audit" ? listVat(entry) : [])),
    verification: () => ({
      ...(verifier.running ? { running: verifier.running } : {}),
      ...(verifier.last ? { last: verifier.last } : {}),
    }),
    statement: (account, how) => books.statement(account, how),
    tillRows: (till, asked) => books.tillRows(till, asked),
    archive: (...given) => books.archive(...given),
    archiveRows: (first, last) => books.archiveRows(first, last),
    use: (...given) => reading.query("use", ...given),
    report: oneAtOnce((...given) => reporting.query("report", ...given)),
    transactions: oneAtOnce((...given) => reporting.query("transactions", ...given)),
    alerts: (...given) => reporting.query("alerts", ...given),
    deviceAlerts: (...given) => reporting.query("deviceAlerts", ...given),
    lastPrints: (...given) => reporting.query("lastPrints", ...given),
    lateJobs: (...given) => reporting.query("lateJobs", ...given),
    lateMovements: (...given) => reporting.query("lateMovements", ...given),
    ruleTrial: (...given) => reporting.query("ruleTrial", ...given),
    takings: (...given) => reading.query("takings", ...given),
    printed: (...given) => reading.query("printed", ...given),
    endedJobs: (asked) => reading.query("endedJobs", asked),
    timeline: (asked) => reading.query("timeline", asked),
    receiptRows: (...given) => reading.query("receiptRows", ...given),
    formerPerson: (login) => reading.query("formerPerson", login),
    entries: (asked) => books.entries(asked),
    entry: (id) => books.entry(id),
    rowsAfter: (seq) => books.rowsAfter(seq),
    get rowCount() {
      return books.rows;
    },
    endedJob: (id) => books.findJob(id),
    jobsByNumber: (box, number) => books.jobsByNumber(box, number),
    isLookedAt: (job, reservation) =>
      [approvalOf(job), ...(reservation ? [refundOf(reservation)] : [])].some(
        (act) => books.findCommand(act as CommandId).length > 0,
      ),
    chargesOfJob: (job) => books.chargesOfJob(job),
  };
}
