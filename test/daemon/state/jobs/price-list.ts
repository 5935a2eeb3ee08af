// An independent model that prices a print one side at a time, in output order. Tests compare
// `daemon/domain/jobs/charges/price.ts` with it.
import type { Page, SizeClass } from "#domain/jobs/document.ts";

export interface PriceList {
  readonly mono: number;
  readonly color: number;
  /** Price factor per paper size, in thousandths of the A4 price. An unlisted size costs the same as A4. */
  readonly sizes: Readonly<Partial<Record<SizeClass, number>>>;
}

export interface SampleOrder {
  readonly copies: number;
  readonly black: boolean;
  /** Pages on a side: 1 or 2. */
  readonly numberUp: number;
}

export interface Side extends Page {
  /** Position of this printed side within one copy of the document. */
  readonly place: number;
}

/** Lists every side of every copy, in output order. */
export function listPrintedSides(pages: readonly Page[], { copies, black, numberUp }: SampleOrder): Side[] {
  const copy: Side[] = [];
  for (let i = 0; i < pages.length; i += numberUp) {
    const together = pages.slice(i, i + numberUp);
    copy.push({
      color: !black && together.some((page) => page.color),
      size: together[0]!.size,
      place: copy.length,
    });
  }
  return Array.from({ length: copies }, () => copy).flat();
}

/** Prices the sides; the subtotal for each kind of side is rounded half up once. */
export function costOf(sides: readonly Side[], list: PriceList): number {
  const kinds = Map.groupBy(sides, ({ color, size }) => `${color ? "color" : "mono"} ${size}`);
  const lines = [...kinds.values()].map((kind) => (kind.length * thousandthsOf(kind[0]!, list)) / 1000);
  return lines.reduce((sum, line) => sum + Math.floor(line + 0.5), 0);
}

/**
 * Prices a print that stopped after `count` sides. With a single copy, the first sides are charged. With
 * several copies the printing order is unknown, so the cheapest sides are charged.
 */
export function costOfPartialPrint(
  sides: readonly Side[],
  count: number,
  copies: number,
  list: PriceList,
): number {
  if (copies === 1 || count === sides.length) return costOf(sides.slice(0, count), list);
  const cheapest = sides.toSorted(
    (a, b) => thousandthsOf(a, list) - thousandthsOf(b, list) || a.place - b.place,
  );
  return costOf(cheapest.slice(0, count), list);
}

const thousandthsOf = ({ color, size }: Side, list: PriceList): number =>
  (color ? list.color : list.mono) * (list.sizes[size] ?? 1000);
