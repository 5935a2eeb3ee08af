// Parses and formats page ranges as users write them: "1-3, 5, 8-".
import type { Ticket } from "../document.ts";

type Ranges = NonNullable<Ticket["pageRanges"]>;

/** More ranges than anyone types. Limited because each one slows down pricing. */
const maxRanges = 100;
/** Upper bound of an open range such as "8-". Pages beyond a document's end are ignored. */
const maxPageNumber = 999_999;

/**
 * Parses page ranges. Returns undefined if the text is invalid, and an empty list (all pages) if it is empty.
 */
export function parseRanges(text: string): Ranges | undefined {
  const parts = text
    .split(/[,;]/)
    .map((part) => part.trim())
    .filter((part) => part !== "");
  if (parts.length > maxRanges) return undefined;
  const ranges: [number, number][] = [];
  for (const part of parts) {
    const found = /^(\d{1,6})? ?([-–]?) ?(\d{1,6})?$/.exec(part.replaceAll(/\s+/g, " "));
    const [, from, dash, to] = found ?? [];
    if (
      !found ||
      (from === undefined && to === undefined) ||
      (dash === "" && from !== undefined && to !== undefined)
    )
      return undefined;
    const first = Number(from ?? (dash === "" ? to : 1));
    const last = to !== undefined ? Number(to) : dash === "" ? first : maxPageNumber;
    if (first < 1 || last < first) return undefined;
    ranges.push([first, last]);
  }
  return ranges;
}

/** Formats ranges as "1-3, 5, 8-". No ranges give an empty string. */
export const formatPageRanges = (ranges: Ranges = []): string =>
  ranges
    .map(([from, to]) => (from === to ? String(from) : `${from}-${to >= maxPageNumber ? "" : to}`))
    .join(", ");
