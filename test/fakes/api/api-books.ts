// A fake ledger for API tests, which reads the rows of an in-memory state instead of a file.

import { findFirstMovement, readClosedMonth } from "#books/closed-months.ts";
import { BookReview } from "#books/index.ts";
import { readJournalYear } from "#books/journal-year.ts";
import { BooksFile } from "#books/ledger-database.ts";
import { listActivityEntries } from "#books/reports/activity-entries.ts";
import { listMeterReadings, sumMeterPeriods } from "#books/reports/meter-readings.ts";
import { sumOwed } from "#books/reports/owed-sums.ts";
import { sumPayments } from "#books/reports/payment-sums.ts";
import type { ReviewedBooks } from "#books/reviews/review.ts";
import { createChangeFilter } from "#books/searches/change-search.ts";
import { listSuspendedRows } from "#books/searches/suspense.ts";
import { listTillDifferences, listTillReversals } from "#books/searches/till-rows.ts";
import { type CommandId, chargeApprovalId, isReversalIdPrefix, refundCommandId, rowId } from "#domain/ids.ts";
import { watermarkNumberOf } from "#domain/jobs/watermark.ts";
import { tryRule } from "#domain/limits/rule-trial.ts";
import {
  findUnbalancedCurrency,
  isMoneyRow,
  isPosted,
  type JobRow,
  type MoneyRow,
  type Row,
} from "#domain/money/ledger.ts";
import { listVat } from "#domain/money/vat.ts";
import { toExplainedPaper } from "#domain/printers/unexplained-pages.ts";
import { noSums } from "#domain/reports/report.ts";
import type { RecordParts } from "#features/payments/payment-records.ts";
import type { World } from "#test/daemon/state/world.ts";
import type { BoxParts } from "./api-parts.ts";

function findEntry({ rows }: World, id: string): ReturnType<ReviewedBooks["entry"]> {
  const seq = rows.findIndex((row) => row.id === id);
  const row = rows[seq];
  return row && isMoneyRow(row) ? { seq: seq + 1, row } : undefined;
}

/** Reviews the rows of an in-memory state. */
export function reviewWorld(world: World): BookReview {
  const { rows } = world;
  const books: ReviewedBooks = {
    get rows() {
      return rows.length;
    },
    rowsToReview: (after, last) => rows.slice(after, last).map((row, i) => ({ seq: after + i + 1, row })),
    entry: (id) => findEntry(world, id),
    statement: (account, { before, to = Number.POSITIVE_INFINITY, limit }) =>
      rows
        .slice(0, before && rows.findIndex(({ id }) => id === before))
        .filter(isMoneyRow)
        .filter(({ at, legs }) => at <= to && legs.some((leg) => leg.account === account))
        .toReversed()
        .slice(0, limit),
  };
  return new BookReview({ books, rateAt: () => undefined });
}

export function fakeBooks(world: World, readers: Set<(revision: number) => void>): BoxParts["books"] {
  const jobRows = (): JobRow[] => world.rows.filter((row): row is JobRow => row.kind === "job");
  const isLookedAt: BoxParts["books"]["isLookedAt"] = (job, reservation) =>
    world.rows.some(
      ({ id }) =>
        id === rowId(chargeApprovalId(job), 0) ||
        (reservation && id === rowId(refundCommandId(reservation), 0)),
    );
  const entry: BoxParts["books"]["entry"] = (id) => findEntry(world, id);
  const review = reviewWorld(world);
  return {
    isLookedAt,
    suspense: async (held) =>
      world.rows.some((row) => "suspense" in row)
        ? readFromLedger(world, (file) => listSuspendedRows(file, held))
        : [],
    follow: (listener) => {
      readers.add(listener);
      return () => readers.delete(listener);
    },
    *dump(hidesTitlesOf) {
      // A row has an `index` only on its way to the ledger.
      for (const row of world.rows) {
        const isHidden = "title" in row && ("confidential" in row || hidesTitlesOf?.(row.user));
        yield JSON.stringify({ ...row, index: undefined, ...(isHidden && { title: "" }) });
      }
    },
    verify: async () => {
      const broken = world.rows.find(
        (row: Row) => isMoneyRow(row) && findUnbalancedCurrency(row.legs) !== undefined,
      );
      return broken
        ? { ok: false, sentence: `Row ${broken.id} does not sum to zero.` }
        : { ok: true, rows: world.rows.length };
    },
    changes: async (query) => ({
      changes: world.rows
        .filter(createChangeFilter(query))
        .map((row, i) => ({ seq: i + 1, row }))
        .toReversed(),
    }),
    verification: () => ({}),
    isDamaged: false,
    statement: (account, { limit }) =>
      world.rows
        .filter((row): row is MoneyRow => isPosted(row) && row.legs.some((leg) => leg.account === account))
        .toReversed()
        .slice(0, limit),
    archive: async () => ({ first: 1, last: 0, before: "00".repeat(32) }),
    archiveRows: () => [],
    receiptRows: async (till, receipt) =>
      world.rows.filter(isMoneyRow).filter((row) => row.till?.name === till && row.till.receipt === receipt),
    recentDifferenceRows: (since) =>
      world.rows
        .flatMap((row) =>
          row.kind === "till" && row.till.act === "difference" && row.at >= since ? [row] : [],
        )
        .toReversed(),
    hasMoney: () => world.rows.some(isPosted),
    tillHeldBefore: (till, id) =>
      world.rows
        .slice(
          0,
          world.rows.findIndex((row) => row.id === id),
        )
        .flatMap((row) => ("legs" in row ? row.legs : []))
        .reduce((held, { account, amount }) => (account === `till.${till}` ? held - amount : held), 0),
    tillReversals: (till) => readFromLedger(world, (file) => listTillReversals(file, till)),
    tillDifferences: (till) => readFromLedger(world, (file) => listTillDifferences(file, till)),
    tillRows: (till, { closings, includesUser, limit }) =>
      world.rows
        .filter(isPosted)
        .filter(
          (row) =>
            row.till?.name === till &&
            (row.kind === "till" || includesUser?.(row.user) !== false) &&
            (!closings || row.till.act === "closing" || row.till.act === "counted"),
        )
        .toReversed()
        .slice(0, limit),
    endedJobs: async ({ user, users, review, since = 0, printed, before, limit }) => {
      const found = jobRows().filter(
        (row) =>
          row.at >= since &&
          (user ?? row.user) === row.user &&
          (users === undefined || (row.user !== undefined && users.includes(row.user))) &&
          (!review || (row.review !== undefined && !isLookedAt(row.job, row.reservation))) &&
          (printed ?? row.impressions > 0) === row.impressions > 0,
      );
      const newest = found.toReversed();
      const from = before === undefined ? 0 : newest.findIndex(({ id }) => id === before) + 1;
      return { jobs: newest.slice(from, from + limit), total: found.length };
    },
    timeline: async ({ user, before = Number.MAX_SAFE_INTEGER, limit }) =>
      [...world.rows.entries()]
        .flatMap(([i, row]) =>
          row.kind === "audit" ||
          row.kind === "alert" ||
          row.kind === "meter" ||
          row.kind === "till" ||
          row.kind === "charge" ||
          row.user !== user
            ? []
            : [{ seq: i + 1, row }],
        )
        .filter(({ seq }) => seq < before)
        .toReversed()
        .slice(0, limit),
    *entries({ from = 0, to = Number.MAX_SAFE_INTEGER, kind, before = Number.MAX_SAFE_INTEGER }) {
      for (const [i, row] of [...world.rows.entries()].reverse())
        if (
          isMoneyRow(row) &&
          row.at >= from &&
          row.at < to &&
          i + 1 < before &&
          (kind ?? row.kind) === row.kind
        )
          yield { seq: i + 1, row };
    },
    entry,
    mistakes: () => review.mistakes(),
    correctedVat: (id) =>
      world.rows.flatMap((row) => (row.kind === "audit" && row.corrects === id ? listVat(row) : [])),
    formerPerson: async (login) => {
      const row = world.rows.findLast((each) => isMoneyRow(each) && each.login === login);
      return row && isMoneyRow(row) ? { id: row.user, login } : undefined;
    },
    report: async () => ({ lines: [], total: noSums, unknown: noSums, upTo: world.rows.length }),
    transactions: async () => ({ lines: [], total: noSums, unknown: noSums, upTo: world.rows.length }),
    activityEntries: async (query) => readFromLedger(world, (file) => listActivityEntries(file, query)),
    sizeSums: async () => [],
    owed: async (query) => readFromLedger(world, (file) => sumOwed(file, query)),
    paymentSums: async (query) => readFromLedger(world, (file) => sumPayments(file, query)),
    alerts: async () => ({ alerts: [], count: 0, upTo: world.rows.length, at: 0 }),
    deviceAlerts: async () => ({ devices: [], upTo: world.rows.length, at: 0 }),
    journalYear: async (month) => readFromLedger(world, (file) => readJournalYear(file, month)),
    firstMovement: async (from) => readFromLedger(world, (file) => findFirstMovement(file, from)),
    closedMonth: async (query) => readFromLedger(world, (file) => readClosedMonth(file, query)),
    meterReadings: async (...args) => readFromLedger(world, (file) => listMeterReadings(file, ...args)),
    meterPeriods: async (...args) => readFromLedger(world, (file) => sumMeterPeriods(file, ...args)),
    periodSums: async ({ periods }) => ({ sums: periods.map(() => noSums) }),
    budgetSpending: async () => [],
    lastPrints: async () => ({}),
    lateJobs: async () => noSums,
    lateMovements: async () => noSums,
    ruleTrial: async (query, from) =>
      tryRule(
        query,
        jobRows()
          .filter(({ at }) => at >= from)
          .toReversed(),
      ),
    takings: async (from, to, users) => {
      const isTheirs = (row: Row): boolean =>
        !users || ("user" in row && row.user !== undefined && users.includes(row.user));
      const within = world.rows.filter((row) => row.at >= from && row.at < to && isTheirs(row));
      const jobs = within.filter((row): row is JobRow => row.kind === "job" && row.impressions > 0);
      const sum = (of: (row: JobRow) => number): number => jobs.reduce((total, row) => total + of(row), 0);
      const color = sum((row) => row.impressionsColor);
      return {
        jobs: jobs.length,
        mono: sum((row) => row.impressions) - color,
        color,
        charged: sum((row) => row.charged),
      };
    },
    printed: async (printers, from) =>
      jobRows()
        .filter(({ at, printer = "" }) => at > from && printers.includes(printer))
        .toSorted((a, b) => a.at - b.at)
        .flatMap((row) => toExplainedPaper(row) ?? []),
    budgetUse: async () => ({ spenders: [], movements: [] }),
    use: async (user, since) => {
      const rows = jobRows().filter((row) => row.user === user && row.at >= since && row.impressions > 0);
      const sum = (of: (row: JobRow) => number): number => rows.reduce((total, row) => total + of(row), 0);
      const color = sum((row) => row.impressionsColor);
      return {
        jobs: rows.length,
        mono: sum((row) => row.impressions) - color,
        color,
        services: { copy: 0, print: sum((row) => row.impressions), scan: 0, fax: 0 },
        sheets: sum((row) => row.sheets),
        charged: sum((row) => row.charged),
      };
    },
    rowsAfter: (seq) => world.rows.slice(seq),
    get rowCount() {
      return world.rows.length;
    },
    chargesOfJob: (job) =>
      world.rows.filter(isMoneyRow).filter((row) => row.kind === "charge" && row.job === job),
    printEndsAt: (printer, since) =>
      world.rows
        .flatMap((row) => (row.kind === "job" || (row.kind === "attempt" && !row.refusal) ? row : []))
        .filter((row) => row.printer === printer && row.at >= since)
        .reverse(),
    jobByWatermark: (number) => jobRows().find(({ job }) => watermarkNumberOf(job) === number),
    jobsByNumber: (box, wanted) =>
      jobRows()
        .filter(({ number, spoolBox }) => number === wanted && spoolBox === box)
        .toReversed(),
    endedJob: (id) => jobRows().findLast((row) => row.job === id),
  };
}

/** Returns the rows that one command wrote, selected as the real ledger selects them. */
export const rowsOfCommand = (rows: readonly Row[], act: CommandId): Row[] =>
  rows.filter(({ id }) => id.startsWith(isReversalIdPrefix(act) ? act : `${act}/`));

export function fakePaymentBooks(world: Pick<World, "rows">): RecordParts["books"] {
  const credits = (): MoneyRow[] =>
    world.rows.filter(isMoneyRow).filter(({ id }) => id.startsWith("payment."));
  return {
    findCommand: (act) => rowsOfCommand(world.rows, act),
    countPayments: () => credits().length,
    paymentIds: ({ from = "", before = "~", user, reference, limit }) =>
      credits()
        .filter(
          (row) =>
            (user ?? row.user) === row.user &&
            (reference === undefined || reference === row.provider?.reference),
        )
        .flatMap(({ payment }) =>
          payment !== undefined && payment >= from && payment < before ? [payment] : [],
        )
        .sort()
        .reverse()
        .slice(0, limit),
  };
}

export function readFromLedger<Found>({ rows }: World, read: (file: BooksFile) => Found): Found {
  const file = new BooksFile(":memory:");
  file.append(rows, { incarnation: "i", revision: 1 });
  const found = read(file);
  file.close();
  return found;
}
