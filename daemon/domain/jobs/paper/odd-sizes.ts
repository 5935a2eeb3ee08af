// Records the dimensions of a document's pages that have no named size, in little enough room for a job's record.
import { isSameSize, type PaperSize, paperSizes, type SizeClass, sizeClass } from "./paper-size.ts";

export interface OddSizeFacts {
  /** Width and height in points of the pages that have no named size, if they all have the same. */
  readonly odd?: PaperSize;
  /** Present instead of `odd` if they differ. */
  readonly mixedSizes?: {
    readonly sizes: readonly PaperSize[];
    /** One digit in base 36 for each page: its place in `sizes`. A page without a digit has the first size. */
    readonly places: string;
  };
}

/** Each size is a line of the price. Beyond this number, similar sizes count as the size that holds them all. */
export const maxOddSizes = 36;
/** The record of a longer document has no room for a second character for each page. */
export const maxPagesWithPlaces = 10_000;

/** Returns the dimensions of a page that has no named size. Pages count from 0. */
export const oddSizeOf = ({ odd, mixedSizes }: OddSizeFacts, page: number): PaperSize | undefined =>
  odd ?? mixedSizes?.sizes[Number.parseInt(mixedSizes.places[page] ?? "0", maxOddSizes)];

/** Classifies the sizes of a document's pages. `classOf` is called once for each page, in order. */
export class OddSizes {
  readonly #pages: (PaperSize | undefined)[] = [];

  classOf(width: number, height: number): SizeClass {
    const size = sizeClass(width, height);
    const isOdd =
      paperSizes[size] === undefined && width > 0 && height > 0 && Number.isFinite(width * height);
    this.#pages.push(isOdd ? [Math.min(width, height), Math.max(width, height)] : undefined);
    return size;
  }

  get facts(): OddSizeFacts {
    const [first, ...others] = this.#pages.filter((page) => page !== undefined);
    if (!first) return {};
    if (others.every((page) => isSameSize(first, page))) return { odd: first };
    if (this.#pages.length > maxPagesWithPlaces)
      return { mixedSizes: { sizes: [others.reduce(holdBoth, first)], places: "" } };
    for (let slack = 0.001; ; slack *= 1.5) {
      const mixedSizes = groupSizes(this.#pages, slack);
      if (mixedSizes) return { mixedSizes };
    }
  }
}

const holdBoth = (a: PaperSize, b: PaperSize): PaperSize => [Math.max(a[0], b[0]), Math.max(a[1], b[1])];

/** Groups the sizes that differ by at most the share `slack`. Returns undefined if too many groups remain. */
function groupSizes(pages: readonly (PaperSize | undefined)[], slack: number): OddSizeFacts["mixedSizes"] {
  const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= Math.min(a, b) * slack;
  const firsts: PaperSize[] = [];
  const sizes: PaperSize[] = [];
  let places = "";
  for (const page of pages) {
    let place = 0;
    if (page) {
      place = firsts.findIndex((first) => isNear(first[0], page[0]) && isNear(first[1], page[1]));
      if (place < 0) place = firsts.push(page) - 1;
      if (place >= maxOddSizes) return undefined;
      sizes[place] = holdBoth(sizes[place] ?? page, page);
    }
    places += place.toString(maxOddSizes);
  }
  return { sizes, places };
}
