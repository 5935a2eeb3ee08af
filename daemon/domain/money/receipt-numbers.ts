// Numbers the receipts of a till, in series.
import type { EndedSeries, TillState } from "./till.ts";

/**
 * Formats a receipt number, such as `desk-12`. After a restore, a new series adds letters (`desk-B13`),
 * because a receipt `desk-13` may already have been printed.
 */
export const formatReceiptNumber = (state: Pick<TillState, "till" | "series" | "tag">, n: number): string =>
  `${seriesPrefix(state)}${n}`;

const seriesPrefix = ({ till, series, tag = "" }: Pick<TillState, "till" | "series" | "tag">): string =>
  `${till}-${series === 1 ? "" : seriesLetters(series)}${tag}`;

/** A receipt's name without the number at its end. */
export const receiptPrefix = (receipt: string): string => receipt.replace(/\d+$/, "");

/**
 * Derives three letters for receipt numbers from an incarnation id, the id that changes whenever a backup is
 * restored. The letters come from the random end of the id. Returns undefined if the id is not a UUID.
 */
export function toIncarnationTag(incarnation: string): string | undefined {
  const random = /-([0-9a-f]{12})$/.exec(incarnation)?.[1];
  if (random === undefined) return undefined;
  return [1, 26, 26 * 26]
    .map((place) => String.fromCharCode(65 + (Math.floor(Number.parseInt(random, 16) / place) % 26)))
    .join("");
}

const maxEndedSeries = 20;

const withEndedSeries = (state: TillState, ended: EndedSeries): TillState => ({
  ...state,
  endedSeries: [ended, ...(state.endedSeries ?? []).filter(({ prefix }) => prefix !== ended.prefix)].slice(
    0,
    maxEndedSeries,
  ),
});

/** Starts the next receipt series. The numbering continues. */
export function withNextSeries(state: TillState): TillState {
  const prefix = seriesPrefix(state);
  const last = lastOfSeries(state, prefix);
  const ended = last === undefined ? state : withEndedSeries(state, { prefix, last });
  return { ...ended, series: state.series + 1, seriesAfter: state.receipts };
}

/**
 * Returns the highest receipt number in a series. Returns undefined if the series has no receipt yet, in
 * which case it may start at any number.
 */
function lastOfSeries(state: TillState, prefix: string): number | undefined {
  if (prefix !== seriesPrefix(state))
    return state.endedSeries?.find((ended) => ended.prefix === prefix)?.last;
  return state.receipts > (state.seriesAfter ?? 0) ? state.receipts : undefined;
}

/** Converts a series number to letters: 2 is B, 27 is AA. */
function seriesLetters(series: number): string {
  const rest = series - 1;
  return `${rest >= 26 ? seriesLetters(Math.floor(rest / 26)) : ""}${String.fromCharCode(65 + (rest % 26))}`;
}

/** Number at the end of a receipt's name. */
export const parseReceiptSequence = (receipt: string): number => Number(/\d+$/.exec(receipt)?.[0] ?? 0);

/** Records a receipt in its series and returns how many numbers it skips. */
export function withReceipt(state: TillState, receipt: string): { state: TillState; skipped: number } {
  const prefix = receiptPrefix(receipt);
  const n = parseReceiptSequence(receipt);
  const last = lastOfSeries(state, prefix);
  const skipped = last === undefined ? 0 : Math.max(0, n - last - 1);
  if (prefix === seriesPrefix(state))
    return { state: { ...state, receipts: Math.max(state.receipts, n) }, skipped };
  return { state: withEndedSeries(state, { prefix, last: Math.max(last ?? 0, n) }), skipped };
}
