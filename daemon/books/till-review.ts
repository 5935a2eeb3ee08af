// Checks the lines of tills as the program of the archive does (`verify-archive.py`): no line is missing, no receipt is missing or stands
// twice, and each closing has the sums of its lines.
import type { BookMistake } from "../domain/book-mistakes.ts";
import type { RowId, TillName } from "../domain/ids.ts";
import type { MoneyRow, TillRow } from "../domain/ledger.ts";
import {
  added,
  type ClosingSpan,
  closingSpans,
  counted,
  noAmounts,
  noTotals,
  receiptCount,
  receiptPrefix,
  sumOf,
  type TillLine,
  type TillTotals,
} from "../domain/till.ts";

interface TillProgress {
  line: number;
  readonly sums: Partial<Record<ClosingSpan, TillTotals>>;
}

/** Numbers of a series that have no line. */
interface Gap {
  readonly from: number;
  readonly to: number;
  /** The receipt after the gap; absent where that receipt records the gap itself. */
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
  readonly #found: BookMistake[] = [];
  readonly #corrected = new Set<RowId>();

  /** Mistakes that no entry explains. */
  get mistakes(): readonly BookMistake[] {
    const gaps = [...this.#series.values()].flatMap((series) =>
      series.gaps.flatMap(({ mistake }) => mistake ?? []),
    );
    return [...this.#found, ...new Set(gaps)].filter(
      ({ row, receipt }) => receipt === undefined || !this.#corrected.has(row),
    );
  }

  noteCorrection(row: RowId): void {
    this.#corrected.add(row);
  }

  /** Takes the rows in the order of the ledger. */
  add(seq: number, { id, at }: MoneyRow | TillRow, line: TillLine): void {
    const place: RowPosition = { row: id, seq, at, till: line.name };
    const till = this.#tills.get(line.name) ?? { line: line.line - 1, sums: {} };
    this.#tills.set(line.name, till);
    if (line.line !== till.line + 1) this.#found.push({ ...place, kind: "line-missing" });
    till.line = line.line;
    if (line.receipt !== undefined) {
      this.#addReceipt(place, line.receipt, line.skipped ?? 0);
      const amount = sumOf(added(noAmounts, line.forms ?? {}));
      for (const span of closingSpans) till.sums[span] = counted(till.sums[span] ?? noTotals, amount);
    }
    if (!line.closing) return;
    const { span, receipts, taken, back } = line.closing;
    const sums = till.sums[span] ?? noTotals;
    if (receipts !== sums.receipts || taken !== sums.taken || back !== sums.back)
      this.#found.push({ ...place, kind: "closing-wrong" });
    till.sums[span] = noTotals;
  }

  #addReceipt(place: RowPosition, receipt: string, skipped: number): void {
    const n = receiptCount(receipt);
    const series = this.#series.get(receiptPrefix(receipt)) ?? { first: n, last: n - 1, gaps: [] };
    this.#series.set(receiptPrefix(receipt), series);
    const gap = series.gaps.find(({ from, to }) => from <= n && n <= to);
    if (n > series.last) {
      const mistake: BookMistake | undefined =
        n - series.last - 1 > skipped ? { ...place, kind: "receipt-missing", receipt } : undefined;
      if (n > series.last + 1) series.gaps.push({ from: series.last + 1, to: n - 1, mistake });
      series.last = n;
    } else if (gap) {
      const mistake: BookMistake | undefined = gap.mistake && { ...place, kind: "receipt-missing", receipt };
      const rest = [
        { from: gap.from, to: n - 1, mistake },
        { ...gap, from: n + 1 },
      ];
      series.gaps = [
        ...series.gaps.filter((each) => each !== gap),
        ...rest.filter(({ from, to }) => from <= to),
      ];
    } else if (n < series.first) series.first = n;
    else this.#found.push({ ...place, kind: "receipt-doubled", receipt });
  }
}
