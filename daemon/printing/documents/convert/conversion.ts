// Converts a document for a printer that does not take its format, whole and checked before a byte of it is sent.
import { type ConversionOrder, isRasterRewrite } from "../../../domain/conversion.ts";
import type { DocumentFormat } from "../../../domain/document.ts";
import { isRaster, type RasterFormat } from "../../../domain/raster.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { createBoundedQueue } from "../../../runtime/bounded-queue.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { Random } from "../../../runtime/random.ts";
import { type HeldDocument, holdDocument, memoryFiles } from "../inspect/held-document.ts";
import { withoutCommands } from "../driver-files/bare-document.ts";
import { findMachine, type ConversionTools } from "./engines.ts";
import { liesAcross, type GhostscriptRun, runsFor } from "./ghostscript.ts";
import { input, runGhostscript } from "./ghostscript-run.ts";
import { orderPcl5, type PclOrder } from "./order-pcl5.ts";
import { orderPclXl } from "./order-pclxl.ts";
import { rasterCopies } from "./raster-copies.ts";
import { rewriteRaster } from "./rewrite-raster.ts";
import { Scratch } from "./scratch.ts";

export interface Original {
  /** Absent: PDF. */
  readonly format?: string;
  readonly document: () => AsyncIterable<Uint8Array>;
}

/** Converted document; may be read more than once until it is closed. */
export interface ConvertedDocument {
  readonly bytes: number;
  read(): AsyncGenerator<Uint8Array>;
  close(): Promise<void>;
}

export interface Conversion {
  /** Throws Fault engine-failed, disk-full or overloaded, what the document's stream throws, or the signal's reason. */
  make(making: ConversionOrder, original: Original, signal: AbortSignal): Promise<ConvertedDocument>;
  /** A document in a printer's own language that asks for what was ordered. Throws what the document's stream throws, and Fault disk-full. */
  order(format: DocumentFormat, original: Original, order: PclOrder): Promise<ConvertedDocument>;
  /** Writes a document out as it is, which gives its length. Throws as `order` does. */
  keep(document: AsyncIterable<Uint8Array>): Promise<ConvertedDocument>;
  close(): Promise<void>;
}

export interface ConversionParts {
  /** Directory for converted documents until they are sent. */
  readonly directory: string;
  readonly keepFreeBytes: number;
  readonly clock: Clock;
  readonly random: Random;
  /** Default: what this machine offers. */
  readonly machine?: ConversionTools;
}

/** Limit of conversions: a small box has as many processors for everything. Later ones wait for seconds, without a notice. */
const mostAtOnce = 2;
const mostWaiting = 200;
/** Limit, as for inspection: the document is in memory while it is read. */
const mostBytes = 256 * 1024 * 1024;
/** 4 000 sides of photographs at 300 dpi. */
const mostMadeBytes = 8 * 1024 * 1024 * 1024;

async function hold(document: AsyncIterable<Uint8Array>): Promise<HeldDocument> {
  const held = await holdDocument(document, { mostBytes, directory: memoryFiles });
  if (isRefusal(held))
    throw new Fault("engine-failed", "the document is too large to be made anew", { retry: "never" });
  return held;
}

/** Ghostscript's drivers for PCL 5 ask for both sides always, or never; the one for colour begins anew for each page, and so on a new sheet, and calls its pages upright. */
const asOrdered = (making: ConversionOrder, made: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> => {
  const { target, gray, sides } = making;
  if (target !== "application/vnd.hp-PCL") return made;
  const isJoined = !gray && sides !== "one-sided";
  return orderPcl5(made, {
    sides,
    ...(isJoined ? { isJoined } : {}),
    ...(liesAcross(making) ? { liesAcross: true } : {}),
  });
};

/** Creates the converter: a bounded queue of conversions, each into a sealed scratch file. */
export function createConversion(parts: ConversionParts): Conversion {
  const { clock, random, directory, keepFreeBytes } = parts;
  const queue = createBoundedQueue({
    name: "conversion",
    clock,
    mostRunning: mostAtOnce,
    mostWaiting,
    patienceMs: 0,
  });
  const closing = new AbortController();
  let machine: Promise<ConversionTools> | undefined;

  /** Ghostscript's result; its last run is read while it draws. */
  async function* draw(
    making: ConversionOrder,
    { document }: Original,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    machine ??= parts.machine ? Promise.resolve(parts.machine) : findMachine();
    const { gs, sandbox } = await machine;
    if (gs === undefined) throw new Fault("engine-failed", "Ghostscript is gone", { retry: "later" });
    const runs = [...runsFor(making, input)];
    const last = runs.pop() as GhostscriptRun;
    const run = (each: GhostscriptRun, of: HeldDocument) =>
      runGhostscript({ gs, sandbox, clock }, each, of.file(), signal);
    let held = await hold(document());
    try {
      for (const each of runs) {
        const before = held;
        held = await hold(run(each, before));
        before.close();
      }
      yield* asOrdered(making, run(last, held));
    } finally {
      held.close();
    }
  }

  const make = async (
    making: ConversionOrder,
    original: Original,
    signal: AbortSignal,
  ): Promise<ConvertedDocument> => {
    const { target, copies, impressions, pageRanges: _, ...drawn } = making;
    if (!isRaster(target)) return keep(draw(making, original, signal));
    // One copy of a raster is kept, and repeated while it is sent.
    const pageEnds: number[] = [];
    const parts = { clock, signal, pageEnded: (offset: number) => void pageEnds.push(offset) };
    const oneCopy = { ...making, copies: 1, impressions: impressions / copies };
    const pages = isRasterRewrite(making, original.format ?? "")
      ? rewriteRaster(original.document(), original.format as RasterFormat, making, parts)
      : rewriteRaster(
          draw(oneCopy, original, signal),
          target,
          { ...drawn, target, copies, impressions },
          parts,
        );
    return rasterCopies(await keep(pages), pageEnds, making);
  };

  const keep = async (document: AsyncIterable<Uint8Array>): Promise<Scratch> => {
    const made = await Scratch.open(directory, random, { mostBytes: mostMadeBytes, keepFreeBytes });
    try {
      for await (const chunk of document) await made.write(chunk);
      await made.end();
      return made;
    } catch (error) {
      await made.close();
      throw error;
    }
  };

  return {
    keep,
    order(format, { document }, order) {
      const bare = withoutCommands(document());
      return keep(format === "application/vnd.hp-PCLXL" ? orderPclXl(bare, order) : orderPcl5(bare, order));
    },
    make(making, original, signal) {
      const either = AbortSignal.any([signal, closing.signal]);
      return queue.run(() => make(making, original, either), { signal: either });
    },
    async close() {
      closing.abort(new Fault("overloaded", "the box stops", { retry: "later" }));
      await queue.close();
    },
  };
}
