// Converts a document for a printer that does not accept its format. The result is complete and checked
// before any of it is sent.
import { type ConversionSpec, isRasterRewrite } from "#domain/jobs/conversion-plan.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { isRaster, type RasterFormat } from "#domain/printers/raster.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import type { Random } from "#runtime/random.ts";
import { createDocumentQueue } from "../document-queue.ts";
import { stripDriverCommands } from "../driver-files/strip-job-commands.ts";
import { type HeldDocument, holdDocument, tmpfsDirectory } from "../inspect/held-document.ts";
import { estimateConversion } from "../memory-needs.ts";
import { Scratch } from "./encrypted-temp-file.ts";
import {
  type GhostscriptRun,
  needsLandscape,
  planGhostscriptRuns,
  planGrayPictures,
  planStampedRuns,
} from "./ghostscript.ts";
import { ghostscriptInputPath, runGhostscript } from "./ghostscript-run.ts";
import { type ConversionTools, findConversionTools } from "./installed-converters.ts";
import { hasNamedInks } from "./named-inks.ts";
import { repeatRasterCopies } from "./raster/raster-copies.ts";
import { rewriteRaster } from "./raster/rewrite-raster.ts";
import { type PclOrder, rewritePcl5 } from "./rewrite-pcl5.ts";
import { rewritePclXl } from "./rewrite-pclxl.ts";

export interface SourceDocument {
  /** The document's MIME type; PDF if omitted. */
  readonly format?: string;
  /** The document's length, if it is known. */
  readonly bytes?: number;
  readonly document: () => AsyncIterable<Uint8Array>;
  /** Adds a watermark to the PDF of the sides that will be printed. The source must be a PDF. */
  readonly stamp?: (sides: HeldDocument, signal: AbortSignal) => Promise<HeldDocument>;
}

/** Converted document; may be read more than once until it is closed. */
export interface ConvertedDocument {
  readonly bytes: number;
  read(): AsyncGenerator<Uint8Array>;
  close(): Promise<void>;
}

export interface Conversion {
  /**
   * Converts a document. Throws Fault engine-failed, out-of-memory, disk-full or overloaded, any error of the document's
   * stream, or the signal's reason.
   */
  make(order: ConversionSpec, original: SourceDocument, signal: AbortSignal): Promise<ConvertedDocument>;
  /**
   * Rewrites a PCL document so that its own commands match the job's settings for duplex, copies and paper.
   * Throws Fault disk-full, or any error of the document's stream.
   */
  order(format: DocumentFormat, original: SourceDocument, pclOrder: PclOrder): Promise<ConvertedDocument>;
  /**
   * Writes a document to a scratch file unchanged, so that its length is known. Throws Fault disk-full, or
   * any error of the document's stream.
   */
  keep(document: AsyncIterable<Uint8Array>): Promise<ConvertedDocument>;
  close(): Promise<void>;
}

export interface ConversionOptions {
  /** Directory for converted documents until they are sent. */
  readonly directory: string;
  readonly keepFreeBytes: number;
  readonly clock: Clock;
  readonly random: Random;
  /** The programs to convert with; by default, those found on this machine. */
  readonly machine?: ConversionTools;
}

/**
 * How many conversions run at once. A small box has only this many processors. Further conversions wait a few
 * seconds, and the user is not notified.
 */
const maxConcurrent = 2;
/** A conversion of more sides than this takes no place of the short ones. */
const maxShortSides = 100;
const maxWaiting = 200;
/**
 * The size limit of a document to convert. It is the same as for counting its pages, because the document is
 * held in memory while it is read.
 */
const maxInputBytes = 256 * 1024 * 1024;
/** Enough for 4 000 sides of photographs at 300 dpi. */
const maxOutputBytes = 8 * 1024 * 1024 * 1024;

async function loadIntoMemory(document: AsyncIterable<Uint8Array>): Promise<HeldDocument> {
  const held = await holdDocument(document, { maxBytes: maxInputBytes, directory: tmpfsDirectory });
  if (isRefusal(held))
    throw new Fault("engine-failed", "the document is too large to be made anew", { retry: "never" });
  return held;
}

/**
 * Corrects Ghostscript's PCL 5 output. Each of its PCL 5 drivers requests duplex either always or never. The
 * colour driver has two more faults: it resets the printer before each page, which starts a new sheet, and it
 * labels its rotated pages as portrait.
 */
const correctPcl5Output = (
  order: ConversionSpec,
  output: AsyncIterable<Uint8Array>,
): AsyncIterable<Uint8Array> => {
  const { target, gray, sides } = order;
  if (target !== "application/vnd.hp-PCL") return output;
  const isJoined = !gray && sides !== "one-sided";
  return rewritePcl5(output, {
    sides,
    ...(isJoined ? { isJoined } : {}),
    ...(needsLandscape(order) ? { liesAcross: true } : {}),
  });
};

/** Creates the converter: a bounded queue of conversions, each writing to an encrypted scratch file. */
export function createConversion(parts: ConversionOptions): Conversion {
  const { clock, random, directory, keepFreeBytes } = parts;
  const queue = createDocumentQueue({
    name: "conversion",
    clock,
    urgency: "printer",
    maxRunning: maxConcurrent,
    maxRunningLarge: maxConcurrent,
    maxWaiting,
    maxPauseMs: 0,
  });
  let machine: Promise<ConversionTools> | undefined;

  /** Runs the Ghostscript passes and streams the output of the last one while it renders. */
  async function* render(
    order: ConversionSpec,
    { document, stamp }: SourceDocument,
    signal: AbortSignal,
    { asGrayPictures = false } = {},
  ): AsyncGenerator<Uint8Array> {
    machine ??= parts.machine ? Promise.resolve(parts.machine) : findConversionTools();
    const { gs, sandbox } = await machine;
    if (gs === undefined) throw new Fault("engine-failed", "Ghostscript is gone", { retry: "later" });
    const plan = stamp ? planStampedRuns : planGhostscriptRuns;
    const runs = asGrayPictures
      ? planGrayPictures(order, ghostscriptInputPath, plan)
      : [...plan(order, ghostscriptInputPath)];
    const last = runs.pop() as GhostscriptRun;
    const runPass = (each: GhostscriptRun, source: HeldDocument) =>
      runGhostscript({ gs, sandbox, clock }, each, source.file(), signal);
    let held = await loadIntoMemory(document());
    try {
      for (const each of runs) {
        const previous = held;
        if (each !== "stamp") held = await loadIntoMemory(runPass(each, previous));
        else if (stamp) held = await stamp(previous, signal);
        previous.close();
      }
      yield* correctPcl5Output(order, runPass(last, held));
    } finally {
      held.close();
    }
  }

  const convert = async (
    order: ConversionSpec,
    original: SourceDocument,
    signal: AbortSignal,
  ): Promise<ConvertedDocument> => {
    const { target, copies, impressions, pageRanges: _, ...renderOptions } = order;
    if (!isRaster(target)) {
      const converted = await writeToScratch(render(order, original, signal));
      if (!(await hasNamedInks(order, () => converted.read()))) return converted;
      await converted.close();
      return writeToScratch(render(order, original, signal, { asGrayPictures: true }));
    }
    // For a job with several copies, store the raster pages only once, and repeat them while sending to the
    // printer.
    const pageEnds: number[] = [];
    const parts = { clock, signal, pageEnded: (offset: number) => void pageEnds.push(offset) };
    const oneCopy = { ...order, copies: 1, impressions: impressions / copies };
    const pages = isRasterRewrite(order, original.format ?? "")
      ? rewriteRaster(original.document(), original.format as RasterFormat, order, parts)
      : rewriteRaster(
          render(oneCopy, original, signal),
          target,
          { ...renderOptions, target, copies, impressions },
          { ...parts, isRendered: true },
        );
    return repeatRasterCopies(await writeToScratch(pages), pageEnds, order);
  };

  const writeToScratch = async (document: AsyncIterable<Uint8Array>): Promise<Scratch> => {
    const output = await Scratch.open(directory, random, { maxBytes: maxOutputBytes, keepFreeBytes });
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
    keep: writeToScratch,
    order(format, { document }, pclOrder) {
      const bare = stripDriverCommands(document());
      return writeToScratch(
        format === "application/vnd.hp-PCLXL" ? rewritePclXl(bare, pclOrder) : rewritePcl5(bare, pclOrder),
      );
    },
    async make(order, original, signal) {
      const heldBytes = isRasterRewrite(order, original.format ?? "") ? 0 : (original.bytes ?? 0);
      const need = {
        bytes: await estimateConversion(order, heldBytes, original.document),
        isLong: order.impressions > maxShortSides,
        signal,
      };
      return queue.run(need, (turn) => convert(order, original, turn));
    },
    close: queue.close,
  };
}
