// Checks the entries that cash tills wrote to the ledger: no entry is missing, no receipt number is missing
// or duplicated, and each till closing matches the sum of its entries. The script `verify-archive.py` in the
// yearly archive runs the same checks.

import type { RowId, TillName } from "#domain/ids.ts";
import type { BookMistake } from "#domain/money/book-mistakes.ts";
import type { MoneyRow, TillRow } from "#domain/money/ledger.ts";
import { parseReceiptSequence, receiptPrefix } from "#domain/money/receipt-numbers.ts";
import {
  addAmounts,
  type ClosingSpan,
  closingSpans,
  noAmounts,
  noTotals,
  sumAmounts,
  type TillLine,
  type TillTotals,
} from "#domain/money/till.ts";
import { addToTotals } from "#domain/money/till-bookkeeping.ts";

interface TillProgress {
  line: number;
  readonly sums: Partial<Record<ClosingSpan, TillTotals>>;
}

/** A range of receipt numbers that is missing from a series. */
interface Gap {
  readonly from: number;
  readonly to: number;
  /**
   * The mistake to report on the first receipt after this gap in the receipt numbers. Undefined if that
   * receipt itself records that the numbers were skipped.
   */
  readonly mistake: BookMistake | undefined;
}

interface Series {
  first: number;
  last: number;
  gaps: Gap[];
}

type RowPosition = Pick<BookMistake, "row" | "seq" | "at" | "till">;

export class TillReview {
  readonly #tills = new Map<TillName, TillProgress>();
  readonly #series = new Map<string, Series>();
  readonly #mistakes: BookMistake[] = [];
  readonly #corrected = new Set<RowId>();

  /** Mistakes that no correcting entry has explained yet. */
  get mistakes(): readonly BookMistake[] {
    const gaps = [...this.#series.values()].flatMap((series) =>
      series.gaps.flatMap(({ mistake }) => mistake ?? []),
    );
    return [...this.#mistakes, ...new Set(gaps)].filter(
      ({ row, receipt }) => receipt === undefined || !this.#corrected.has(row),
    );
  }

  noteCorrection(row: RowId): void {
    this.#corrected.add(row);
  }

  /** Checks the next till row. Rows must be added in ledger order. */
  add(seq: number, { id, at }: MoneyRow | TillRow, line: TillLine): void {
    const position: RowPosition = { row: id, seq, at, till: line.name };
    const till = this.#tills.get(line.name) ?? { line: line.line - 1, sums: {} };
    this.#tills.set(line.name, till);
    if (line.line !== till.line + 1) this.#mistakes.push({ ...position, kind: "line-missing" });
    till.line = line.line;
    if (line.receipt !== undefined) {
      this.#addReceipt(position, line.receipt, line.skipped ?? 0);
      const amount = sumAmounts(addAmounts(noAmounts, line.forms ?? {}));
      for (const span of closingSpans)
        till.sums[span] = addToTotals(till.sums[span] ?? noTotals, amount, line.undispensed);
    }
    if (!line.closing) return;
    const { span, receipts, taken, back } = line.closing;
    const sums = till.sums[span] ?? noTotals;
    if (receipts !== sums.receipts || taken !== sums.taken || back !== sums.back)
      this.#mistakes.push({ ...position, kind: "closing-wrong" });
    till.sums[span] = noTotals;
  }

  #addReceipt(position: RowPosition, receipt: string, skipped: number): void {
    const n = parseReceiptSequence(receipt);
    const series = this.#series.get(receiptPrefix(receipt)) ?? { first: n, last: n - 1, gaps: [] };
    this.#series.set(receiptPrefix(receipt), series);
    const gap = series.gaps.find(({ from, to }) => from <= n && n <= to);
    if (n > series.last) {
      const mistake: BookMistake | undefined =
        n - series.last - 1 > skipped ? { ...position, kind: "receipt-missing", receipt } : undefined;
      if (n > series.last + 1) series.gaps.push({ from: series.last + 1, to: n - 1, mistake });
      series.last = n;
    } else if (gap) {
      const mistake: BookMistake | undefined = gap.mistake && {
        ...position,
        kind: "receipt-missing",
        receipt,
      };
      const rest = [
        { from: gap.from, to: n - 1, mistake },
        { ...gap, from: n + 1 },
      ];
      series.gaps = [
        ...series.gaps.filter((each) => each !== gap),
        ...rest.filter(({ from, to }) => from <= to),
      ];
    } else if (n < series.first) series.first = n;
    else this.#mistakes.push({ ...position, kind: "receipt-doubled", receipt });
  }
}
