// Summarises the resolutions, pixel types and duplex modes of a raster document's pages. These decide whether
// a printer can take the document unchanged.
import type { RasterFacts, Sides } from "#domain/jobs/document.ts";
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";

interface SurveyedPage {
  readonly size: PaperSize;
  readonly dpiX: number;
  readonly dpiY: number;
  readonly type: string;
  readonly sides: Sides;
  readonly copies: number;
  readonly transform?: unknown;
}

/** Collects the headers and checksums of a raster's pages. */
export class RasterSurvey {
  readonly #resolutions = new Set<number>();
  readonly #types = new Set<string>();
  readonly #checksums: number[] = [];
  #sides: Sides | undefined;
  #hasMixedSides = false;
  #copies = 1;
  #landscapeWidth = 0;
  #hasTurnedBacks = false;

  /** Adds a page; `checksum` is the CRC of its encoded lines. */
  add(page: SurveyedPage, checksum: number): void {
    this.#resolutions.add(page.dpiX).add(page.dpiY);
    this.#types.add(page.type);
    this.#checksums.push(checksum);
    this.#sides ??= page.sides;
    this.#hasMixedSides ||= page.sides !== this.#sides;
    this.#copies = Math.max(this.#copies, page.copies);
    this.#hasTurnedBacks ||= page.transform !== undefined;
    const [width, height] = page.size;
    if (width > height) this.#landscapeWidth = Math.max(this.#landscapeWidth, Math.round(width));
  }

  facts(): RasterFacts {
    const [dpi, otherDpi] = this.#resolutions;
    const sides = this.#sides ?? "one-sided";
    const repeats = Math.max(
      countCollated(this.#checksums),
      countUncollated(this.#checksums, sides === "one-sided" ? 1 : 2),
    );
    return {
      ...(dpi !== undefined && otherDpi === undefined ? { dpi } : {}),
      types: [...this.#types],
      sides,
      copies: this.#copies,
      ...(this.#hasTurnedBacks || this.#hasMixedSides ? { irregular: true } : {}),
      ...(repeats > 1 ? { repeats } : {}),
      ...(this.#landscapeWidth > 0 ? { landscapeWidth: this.#landscapeWidth } : {}),
    };
  }
}

/** Counts collated copies, as repeats of the shortest page sequence: 3 for A B A B A B. */
function countCollated(pages: readonly number[]): number {
  for (let length = 1; length <= pages.length / 2; length++)
    if (pages.length % length === 0 && pages.every((page, i) => page === pages[i % length]))
      return pages.length / length;
  return 1;
}

/** Counts uncollated copies, as repeats of each sheet: 3 for A A A B B B. */
function countUncollated(pages: readonly number[], pagesPerSheet: number): number {
  if (pages.length % pagesPerSheet !== 0) return 1;
  let count = pages.length / pagesPerSheet;
  for (let i = pagesPerSheet; i < pages.length; i++)
    if (pages[i] !== pages[i - pagesPerSheet])
      count = greatestCommonDivisor(count, Math.floor(i / pagesPerSheet));
  return count;
}

const greatestCommonDivisor = (a: number, b: number): number =>
  b === 0 ? a : greatestCommonDivisor(b, a % b);
