// Page ranges as users write them: "1-3, 5, 8-". The text is shown again as it was written.
import type { Ticket } from "./document.ts";

type Ranges = NonNullable<Ticket["pageRanges"]>;

/** More than anybody types; each costs a moment of every price. */
const mostRanges = 100;
/** Highest page number in a range; what lies beyond a document's end is ignored. */
const highest = 999_999;

/** undefined: this is no list of pages. Empty text: all of them, an empty list. */
export function parseRanges(text: string): Ranges | undefined {
  const parts = text
    .split(/[,;]/)
    .map((part) => part.trim())
    .filter((part) => part !== "");
  if (parts.length > mostRanges) return undefined;
  const ranges: [number, number][] = [];
  for (const part of parts) {
    const found = /^(\d{1,6})?\s*([-–]?)\s*(\d{1,6})?$/.exec(part);
    const [, from, dash, to] = found ?? [];
    if (
      !found ||
      (from === undefined && to === undefined) ||
      (dash === "" && from !== undefined && to !== undefined)
    )
      return undefined;
    const first = Number(from ?? (dash === "" ? to : 1));
    const last = to !== undefined ? Number(to) : dash === "" ? first : highest;
    if (first < 1 || last < first) return undefined;
    ranges.push([first, last]);
  }
  return ranges;
}

/** Writes ranges as users do: "1-3, 5, 8-". No ranges are an empty text. */
export const showRanges = (ranges: Ranges = []): string =>
  ranges.map(([from, to]) => (from === to ? String(from) : `${from}-${to >= highest ? "" : to}`)).join(", ");
