// Counts the pages of PCL 5 and PCL XL, with or without a PJL wrapper, without rendering them. Page breaks,
// sizes, copies and sides are read from the commands, and a page counts as colour if it selects colour. The
// result is marked as estimated.

import {
  type DocumentFacts,
  type DocumentFormat,
  maxTicketCopies,
  type Page,
  type Sides,
} from "#domain/jobs/document.ts";
import { OddSizes } from "#domain/jobs/paper/odd-sizes.ts";
import { type PaperSize, sizeOfMedia } from "#domain/jobs/paper/paper-size.ts";
import type { DriverCommand } from "#domain/printers/queue-driver.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { DriverFileReader } from "#printing/documents/driver-files/file-reader.ts";
import type { DocumentPiece } from "#printing/documents/driver-files/splitter.ts";
import type { RasterDecoder } from "../raster/raster.ts";
import { PclFeeder, type PclPages, type PclReader } from "./pcl-pages.ts";
import { createPcl5Reader } from "./pcl5.ts";
import { createPclXlReader } from "./pclxl.ts";

/** The paper that a printer uses if the document names none: A4. */
const defaultPaper: PaperSize = [595.28, 841.89];

export function createPclDecoder(
  format: DocumentFormat,
  { maxPages }: { readonly maxPages: number },
  commands?: readonly DriverCommand[],
): RasterDecoder {
  const file = new DriverFileReader(format, commands);
  const pages: Page[] = [];
  const sizes = new OddSizes();
  const requested: { copies?: number; sides?: Sides } = {};
  const pageSink: PclPages = {
    add: (page) => pages.push(page),
    copies(copies) {
      if (copies > 1) requested.copies = Math.min(maxTicketCopies, Math.max(requested.copies ?? 1, copies));
    },
    sides: (sides) => (requested.sides = sides),
    classOf: (width, height) => sizes.classOf(width, height),
    get paper() {
      return sizeOfMedia(file.media ?? "") ?? defaultPaper;
    },
  };
  let reader: PclReader | undefined;
  let feeder = new PclFeeder();

  const read = ({ bytes, isFirst, format: pieceFormat = format }: DocumentPiece): void => {
    if (isFirst || reader === undefined) {
      reader?.end();
      reader =
        pieceFormat === "application/vnd.hp-PCLXL" ? createPclXlReader(pageSink) : createPcl5Reader(pageSink);
      feeder = new PclFeeder();
    }
    const { take } = reader;
    feeder.push(bytes, (buffer, at) => (pages.length > maxPages ? 0 : take(buffer, at)));
  };

  return {
    push(chunk) {
      file.push(chunk).forEach(read);
      return pages.length <= maxPages && feeder.rest.length <= maxTokenBytes;
    },
    finish(): DocumentFacts | Refusal {
      if (feeder.rest.length <= maxTokenBytes) file.end().forEach(read);
      reader?.end();
      if (pages.length > maxPages) return refuse("document-too-large", { maxPages });
      if (feeder.rest.length > maxTokenBytes) return refuse("document-damaged");
      if (pages.length === 0) return refuse("document-empty");
      return file.describe(
        { pages, copiesInside: 1, ...sizes.facts, engine: "pcl", estimated: true },
        requested,
      );
    },
  };
}

/**
 * Limit on a buffered, incomplete token, such as an escape sequence or an array. Binary data is skipped,
 * never buffered.
 */
const maxTokenBytes = 64 * 1024;
