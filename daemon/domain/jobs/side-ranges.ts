// Names some sides of a job in a text whose length does not grow with the document.
import { formatPageRanges } from "./options/page-ranges.ts";

export interface SideRanges {
  /** Sides of one copy, numbered from 1, such as "2, 5-7". */
  readonly ranges: string;
  /** The number of further sides, after the last range. */
  readonly unlisted?: number;
}

/** More than anybody reads, and at most 400 bytes of a ledger row. */
const maxRanges = 30;

/** `sides` must ascend. */
export function toSideRanges(sides: readonly number[]): SideRanges {
  const ranges: [number, number][] = [];
  for (const [listed, side] of sides.entries()) {
    const last = ranges.at(-1);
    if (last?.[1] === side - 1) last[1] = side;
    else if (ranges.length < maxRanges) ranges.push([side, side]);
    else return { ranges: formatPageRanges(ranges), unlisted: sides.length - listed };
  }
  return { ranges: formatPageRanges(ranges) };
}
