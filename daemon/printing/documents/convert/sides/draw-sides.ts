// Has inspector processes make a job's sides, and streams them. A process waits while the printer does, so memory does
// not grow with the job.
import { availableParallelism } from "node:os";
import { isRaster } from "#domain/printers/raster.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { estimateConversion } from "#printing/documents/memory-needs.ts";
import { Fault } from "#runtime/faults.ts";
import { memoryQueue } from "#runtime/memory-queue.ts";
import { endOfPage } from "../raster/raster-copies.ts";
import type { SidesOrder } from "./write-sides.ts";

export interface SourcePdf {
  /** The document's length, if it is known. */
  readonly bytes?: number;
  readonly document: () => AsyncIterable<Uint8Array>;
}

/** How far each process may get ahead of the printer. */
const maxAheadBytes = 16 * 1024 * 1024;
/** From this many sides on, a second process saves more time than its start takes, and a print counts as long. */
const minLongSides = 16;

/**
 * Yields what `writeSides` writes, with `endOfPage` after each page of a raster. Throws Fault engine-failed,
 * watermark-failed or out-of-memory, any error of the document's stream, or the signal's reason.
 */
export async function* drawSides(
  inspection: Pick<Inspection, "writeSides">,
  order: SidesOrder,
  { document, bytes = 0 }: SourcePdf,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const { spec } = order;
  const sides = spec.impressions / spec.copies;
  const isLong = sides >= minLongSides;
  const isShared = isRaster(spec.target) && isLong && !memoryQueue.isTight && availableParallelism() > 1;
  const pipes = Array.from(
    { length: isShared ? 2 : 1 },
    () =>
      new TransformStream<Uint8Array, Uint8Array>(
        {},
        new ByteLengthQueuingStrategy({ highWaterMark: maxAheadBytes }),
      ),
  );
  const writers = pipes.map(({ writable }) => writable.getWriter());
  let hasBegun = false;
  const ended = new AbortController();
  const need = {
    bytes: pipes.length * (await estimateConversion(spec, bytes, document)),
    isLong,
    urgency: "printer",
    signal: AbortSignal.any([signal, ended.signal]),
  } as const;
  const fill = async (turn: AbortSignal): Promise<void> => {
    // The memory queue begins work again after stopping it, which would send sides twice.
    if (hasBegun) throw new Fault("engine-failed", "memory ran out amid the sides", { retry: "later" });
    const failed = new AbortController();
    const stop = AbortSignal.any([turn, failed.signal]);
    const shares = writers.map(async (writer, first) => {
      const take = (piece: Uint8Array): Promise<void> | undefined => {
        hasBegun = true;
        void writer.write(piece);
        return (writer.desiredSize ?? 0) > 0 ? undefined : writer.ready;
      };
      const share = { first, of: pipes.length };
      const refusal = await inspection.writeSides(document, { ...order, share }, take, stop);
      if (refusal) throw toFault(refusal, order);
    });
    await Promise.all(shares).finally(() => failed.abort());
  };
  // An error is queued behind what was made before it, so that all whole sides still reach the printer.
  const filling = memoryQueue.run(need, fill).then(
    () => undefined,
    (error: unknown) => ({ error }),
  );
  void filling.then(() => Promise.all(writers.map((writer) => writer.close()))).catch(() => undefined);
  const readers = pipes.map(({ readable }) => readable.getReader());
  try {
    for (let side = 0; ;) {
      const { value } = await (
        readers[side % readers.length] as ReadableStreamDefaultReader<Uint8Array>
      ).read();
      signal.throwIfAborted();
      if (value === undefined) break;
      if (value.length > 0) yield value;
      else if (isRaster(spec.target)) {
        side += 1;
        yield endOfPage;
      }
    }
    const failure = await filling;
    if (failure) throw failure.error;
  } finally {
    ended.abort();
  }
}

const toFault = ({ refused }: Refusal, { stamp }: SidesOrder): Fault =>
  stamp
    ? new Fault("watermark-failed", `the document was not stamped: ${refused}`, { retry: "never" })
    : new Fault("engine-failed", `the sides were not made: ${refused}`, { retry: "later" });
