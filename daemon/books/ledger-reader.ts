// Reads the ledger for handlers. Searches through many rows run in worker threads.

import type { Accounting } from "#accounting.ts";
import {
  type CommandId,
  chargeApprovalId,
  type JobId,
  type ReservationId,
  type RowId,
  refundCommandId,
  vatCorrectionCommandId,
} from "#domain/ids.ts";
import { listVat, paymentRateAt, type Vat } from "#domain/money/vat.ts";
import {
  BookReview,
  type Books,
  type Keeper,
  type LedgerSearches,
  type LedgerReader as ThreadedReader,
  type Verifier,
} from "./index.ts";

/** Read access to the ledger. Searches through many rows run in a worker thread. */
export interface LedgerReader
  extends Omit<LedgerSearches, "clearRows" | "personRows">,
    Pick<
      Books,
      | "statement"
      | "hasMoney"
      | "tillRows"
      | "tillDifferences"
      | "tillReversals"
      | "recentDifferenceRows"
      | "tillHeldBefore"
      | "archiveRows"
      | "entries"
      | "entry"
      | "jobByWatermark"
      | "jobsByNumber"
      | "printEndsAt"
      | "rowsAfter"
    > {
  readonly rowCount: number;
  /** Whether the ledger is known to be damaged. Its sums may then be wrong, so nothing is exported or closed. */
  readonly isDamaged: boolean;
  /**
   * Calls a listener whenever the ledger has received all rows up to a store revision, which is shortly after
   * that revision is committed. Returns a function that unsubscribes.
   */
  readonly follow: Keeper["follow"];
  /** Yields every ledger row as one line of JSON, oldest first. */
  readonly dump: Books["dumpShown"];
  readonly verify: Verifier["run"];
  readonly mistakes: BookReview["mistakes"];
  /** Returns the VAT that later corrections added to a ledger row. */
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

/**
 * Makes concurrent calls with the same arguments share one result, because every open page queries again at
 * each change.
 */
function shareConcurrentCalls<Args extends readonly unknown[], Answer>(
  load: (...args: Args) => Promise<Answer>,
): typeof load {
  const pending = new Map<string, Promise<Answer>>();
  return (...args) => {
    const key = JSON.stringify(args);
    const answer = pending.get(key) ?? load(...args).finally(() => pending.delete(key));
    pending.set(key, answer);
    return answer;
  };
}

/** How far a damaged ledger is repaired from a copy. `impossible`: no other box has a sound one. */
export type RepairStage = "awaited" | "impossible" | "done";

export interface MirrorState {
  /** Whether the disk had no room for the rows that the mirror lacks. */
  readonly lacksRoom: boolean;
  /** Resolves once the mirror holds nothing that the ledger has deleted. */
  refresh(): Promise<void>;
}

/** The ledger file, and the parts that write, verify and search it. */
export interface OpenLedger {
  readonly books: Books;
  readonly keeper: Keeper;
  readonly verifier: Verifier;
  readonly repair?: { readonly stage: RepairStage | undefined } | undefined;
  readonly mirror?: MirrorState | undefined;
  /** The worker thread that runs ledger searches for list pages, as opposed to reports. */
  readonly reading: ThreadedReader;
}

interface LedgerParts extends OpenLedger {
  readonly accounting: Pick<Accounting, "query">;
  /**
   * The thread for reports: the first report of a large ledger takes a while, and lists must not wait for it.
   */
  readonly reporting: ThreadedReader;
}

export function createLedgerReader({
  books,
  keeper,
  verifier,
  accounting,
  reading,
  reporting,
}: LedgerParts): LedgerReader {
  const rateAt = (at: number): number | undefined => paymentRateAt(accounting.query({ name: "vat" }), at);
  const review = new BookReview({ books, rateAt });
  return {
    follow: (listener) => keeper.follow(listener),
    dump: (hidesTitlesOf) => books.dumpShown(hidesTitlesOf),
    verify: () => verifier.run(),
    mistakes: () => review.mistakes(),
    correctedVat: (row) =>
      books
        .findCommand(vatCorrectionCommandId(row))
        .flatMap((entry) => (entry.kind === "audit" ? listVat(entry) : [])),
    verification: () => ({
      ...(verifier.running ? { running: verifier.running } : {}),
      ...(verifier.last ? { last: verifier.last } : {}),
    }),
    statement: (account, options) => books.statement(account, options),
    tillRows: (till, query) => books.tillRows(till, query),
    tillHeldBefore: (till, row) => books.tillHeldBefore(till, row),
    hasMoney: () => books.hasMoney(),
    recentDifferenceRows: (since) => books.recentDifferenceRows(since),
    tillDifferences: (till) => books.tillDifferences(till),
    tillReversals: (till) => books.tillReversals(till),
    archive: (...args) => reporting.query("archive", ...args),
    archiveRows: (first, last) => books.archiveRows(first, last),
    use: (...args) => reading.query("use", ...args),
    budgetUse: shareConcurrentCalls((...args) => reporting.query("budgetUse", ...args)),
    report: shareConcurrentCalls((...args) => reporting.query("report", ...args)),
    periodSums: shareConcurrentCalls((query) => reporting.query("periodSums", query)),
    budgetSpending: shareConcurrentCalls((period) => reporting.query("budgetSpending", period)),
    transactions: shareConcurrentCalls((...args) => reporting.query("transactions", ...args)),
    activityEntries: shareConcurrentCalls((query) => reporting.query("activityEntries", query)),
    sizeSums: shareConcurrentCalls((query) => reporting.query("sizeSums", query)),
    alerts: (...args) => reporting.query("alerts", ...args),
    changes: (query) => reporting.query("changes", query),
    closedMonth: shareConcurrentCalls((query) => reporting.query("closedMonth", query)),
    deviceAlerts: (...args) => reporting.query("deviceAlerts", ...args),
    journalYear: (month) => reporting.query("journalYear", month),
    lastPrints: (...args) => reporting.query("lastPrints", ...args),
    lateJobs: (...args) => reporting.query("lateJobs", ...args),
    lateMovements: (...args) => reporting.query("lateMovements", ...args),
    meterPeriods: (...args) => reporting.query("meterPeriods", ...args),
    meterReadings: (...args) => reading.query("meterReadings", ...args),
    owed: shareConcurrentCalls((query) => reporting.query("owed", query)),
    paymentSums: shareConcurrentCalls((query) => reporting.query("paymentSums", query)),
    ruleTrial: (...args) => reporting.query("ruleTrial", ...args),
    suspense: (held) => reading.query("suspense", held),
    takings: (...args) => reading.query("takings", ...args),
    printed: (...args) => reading.query("printed", ...args),
    endedJobs: (query) => (query.withSums ? reporting : reading).query("endedJobs", query),
    timeline: (query) => reading.query("timeline", query),
    receiptRows: (...args) => reading.query("receiptRows", ...args),
    firstMovement: (from) => reading.query("firstMovement", from),
    formerPerson: (login) => reading.query("formerPerson", login),
    entries: (query) => books.entries(query),
    entry: (id) => books.entry(id),
    rowsAfter: (seq) => books.rowsAfter(seq),
    get rowCount() {
      return books.rows;
    },
    get isDamaged() {
      return verifier.isDamaged;
    },
    endedJob: (id) => books.findJob(id),
    printEndsAt: (printer, since) => books.printEndsAt(printer, since),
    jobByWatermark: (number) => books.jobByWatermark(number),
    jobsByNumber: (box, number) => books.jobsByNumber(box, number),
    isLookedAt: (job, reservation) =>
      [chargeApprovalId(job), ...(reservation ? [refundCommandId(reservation)] : [])].some(
        (act) => books.findCommand(act as CommandId).length > 0,
      ),
    chargesOfJob: (job) => books.chargesOfJob(job),
  };
}
