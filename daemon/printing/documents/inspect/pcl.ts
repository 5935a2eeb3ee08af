// Counts the pages of PCL 5 and PCL XL as old machines' drivers send them, within PJL or without, and never draws them. Form feeds, page
// starts, sizes, copies and sides are read from commands; colour counts as used where a page asks for it. The result is marked as
// estimated.
import {
  type DocumentFacts,
  type DocumentFormat,
  mostCopies,
  type Page,
  type Sides,
} from "../../../domain/document.ts";
import { OddSizes, sizeOfMedia } from "../../../domain/paper.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import { DriverFileReader } from "../driver-files/file-reader.ts";
import type { DocumentPiece } from "../driver-files/splitter.ts";
import { defaultPaper, type PclPages, type PclReader } from "./pcl-pages.ts";
import { createPcl5Reader } from "./pcl5.ts";
import { createPclXlReader } from "./pclxl.ts";
import type { RasterDecoder } from "./raster.ts";

export function createPclDecoder(
  format: DocumentFormat,
  { mostPages }: { readonly mostPages: number },
): RasterDecoder {
  const file = new DriverFileReader(format);
  const pages: Page[] = [];
  const sizes = new OddSizes();
  const found: { copies?: number; sides?: Sides } = {};
  const told: PclPages = {
    add: (page) => pages.push(page),
    copies(copies) {
      if (copies > 1) found.copies = Math.min(mostCopies, Math.max(found.copies ?? 1, copies));
    },
    sides: (sides) => (found.sides = sides),
    classOf: (width, height) => sizes.classOf(width, height),
    get paper() {
      return sizeOfMedia(file.media ?? "") ?? defaultPaper;
    },
  };
  let reader: PclReader | undefined;
  let rest: Buffer = Buffer.alloc(0);
  let skip = 0;

  const read = ({ bytes, isFirst, format: own = format }: DocumentPiece): void => {
    if (isFirst || reader === undefined) {
      reader?.end();
      reader = own === "application/vnd.hp-PCLXL" ? createPclXlReader(told) : createPcl5Reader(told);
      rest = Buffer.alloc(0);
      skip = 0;
    }
    rest = Buffer.concat([rest, bytes]);
    let at = 0;
    while (pages.length <= mostPages) {
      const skipped = Math.min(skip, rest.length - at);
      at += skipped;
      skip -= skipped;
      const taken = at < rest.length ? reader.take(rest, at) : 0;
      if (taken === 0) break;
      skip = Math.max(0, at + taken - rest.length);
      at = Math.min(rest.length, at + taken);
    }
    rest = rest.subarray(at);
  };

  return {
    push(chunk) {
      file.push(chunk).forEach(read);
      return pages.length <= mostPages && rest.length <= longestThing;
    },
    finish(): DocumentFacts | Refusal {
      if (rest.length <= longestThing) file.end().forEach(read);
      reader?.end();
      if (pages.length > mostPages) return refuse("document-too-large", { pages: pages.length });
      if (rest.length > longestThing) return refuse("document-damaged");
      if (pages.length === 0) return refuse("document-empty");
      return file.describe({ pages, copiesInside: 1, ...sizes.facts, engine: "pcl", estimated: true }, found);
    },
  };
}

/** An escape, or an array of a page's head; data is never held. */
const longestThing = 64 * 1024;
