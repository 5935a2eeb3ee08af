// Converts a document for a printer that cannot print it as it is. The result is sent while it is made.
import { defined } from "#domain/defined.ts";
import { type ConversionSpec, isRasterRewrite } from "#domain/jobs/conversion-plan.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isRaster, type RasterFormat } from "#domain/printers/raster.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Random } from "#runtime/random.ts";
import { peek } from "../document-stream.ts";
import { stripDriverCommands } from "../driver-files/strip-job-commands.ts";
import type { Inspection } from "../inspect/inspector-pool.ts";
import { Scratch } from "./encrypted-temp-file.ts";
import { repeatRasterCopies } from "./raster/raster-copies.ts";
import { rewriteRaster } from "./raster/rewrite-raster.ts";
import { type PclOrder, rewritePcl5 } from "./rewrite-pcl5.ts";
import { rewritePclXl } from "./rewrite-pclxl.ts";
import { drawSides, type SourcePdf } from "./sides/draw-sides.ts";
import type { SidesOrder } from "./sides/write-sides.ts";

export interface SourceDocument extends SourcePdf, Pick<SidesOrder, "colorPages" | "stamp"> {
  /** The document's MIME type; PDF if omitted. */
  readonly format?: string;
}

/** A document in a scratch file. It may be read more than once until it is closed. */
export interface StoredDocument {
  readonly bytes: number;
  read(): AsyncGenerator<Uint8Array>;
  close(): Promise<void>;
}

/** A document that is made while it is read, and anew for each reading. */
export interface ConvertedDocument extends Omit<StoredDocument, "bytes"> {
  /** Finds the length, by writing the document to a scratch file. It is then read from there. */
  measure(): Promise<number>;
}

export interface Conversion {
  /**
   * Begins to convert a document, and resolves once its first bytes are there. This and reading the result throw
   * Fault engine-failed, watermark-failed, out-of-memory or disk-full, any error of the document's stream, or the
   * signal's reason.
   */
  make(order: ConversionSpec, original: SourceDocument, signal: AbortSignal): Promise<ConvertedDocument>;
  /**
   * Rewrites a PCL document so that its own commands match the job's settings for duplex, copies and paper.
   * Throws Fault disk-full, or any error of the document's stream.
   */
  order(format: DocumentFormat, original: SourceDocument, pclOrder: PclOrder): Promise<StoredDocument>;
  /**
   * Writes a document to a scratch file unchanged, so that its length is known. Throws Fault disk-full, or
   * any error of the document's stream.
   */
  keep(document: AsyncIterable<Uint8Array>): Promise<StoredDocument>;
}

export interface ConversionOptions {
  /** Directory for scratch files. */
  readonly directory: string;
  readonly keepFreeBytes: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly inspection: Pick<Inspection, "writeSides">;
}

/** Enough for 4 000 sides of photographs at 300 dpi. */
const maxScratchBytes = 8 * 1024 * 1024 * 1024;
/**
 * How many bytes to wait for before a conversion counts as begun. A raster's file header is written before
 * anything is drawn, so this must be longer than that header.
 */
const firstBytes = 16;

export function createConversion(parts: ConversionOptions): Conversion {
  const { clock, random, directory, keepFreeBytes, inspection } = parts;

  const convert = (spec: ConversionSpec, original: SourceDocument, signal: AbortSignal) => {
    const { format = "", document, colorPages, stamp } = original;
    const open = (): AsyncGenerator<Uint8Array> =>
      isRasterRewrite(spec, format)
        ? rewriteRaster(document(), format as RasterFormat, spec, { clock, signal })
        : drawSides(inspection, { spec, ...defined({ colorPages, stamp }) }, original, signal);
    return isRaster(spec.target) ? repeatRasterCopies(open, spec) : open();
  };

  const keep = async (document: AsyncIterable<Uint8Array>): Promise<Scratch> => {
    const output = await Scratch.open(directory, random, { maxBytes: maxScratchBytes, keepFreeBytes });
    try {
      for await (const chunk of document) await output.write(chunk);
      await output.end();
      return output;
    } catch (error) {
      await output.close();
      throw error;
    }
  };

  return {
    keep,
    order(format, { document }, pclOrder) {
      const bare = stripDriverCommands(document());
      return keep(
        format === "application/vnd.hp-PCLXL" ? rewritePclXl(bare, pclOrder) : rewritePcl5(bare, pclOrder),
      );
    },
    async make(spec, original, signal) {
      let reading = new AbortController();
      // A driver that tries again may have left its first reading unfinished, which holds a process and its memory.
      const open = (): AsyncIterable<Uint8Array> => {
        reading.abort();
        reading = new AbortController();
        return convert(spec, original, AbortSignal.any([signal, reading.signal]));
      };
      const begun = [(await peek(open(), firstBytes)).document];
      let stored: Promise<Scratch> | undefined;
      return {
        async *read() {
          yield* stored ? (await stored).read() : (begun.pop() ?? open());
        },
        async measure() {
          stored ??= keep(begun.pop() ?? open());
          return (await stored).bytes;
        },
        async close() {
          reading.abort();
          await (await stored?.catch(() => undefined))?.close();
        },
      };
    },
  };
}
