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
  const pipes = Array.from({ length: isShared ? 2 : 1 }, () => new SidePipe());
  const begun = Promise.withResolvers<void>();
  let hasBegun = false;
  const ended = new AbortController();
  const need = {
    bytes: pipes.length * (await estimateConversion(spec, bytes, document)),
    isLong,
    // Once its first bytes are sent, a conversion runs at the printer's pace, so it counts as long work.
    isOverdue: () => hasBegun,
    urgency: "printer",
    signal: AbortSignal.any([signal, ended.signal]),
  } as const;
  const fill = async (turn: AbortSignal): Promise<void> => {
    // The memory queue reruns work that it has aborted, which here would send sides twice.
    if (hasBegun) throw new Fault("engine-failed", "memory ran out amid the sides", { retry: "later" });
    const failed = new AbortController();
    const stop = AbortSignal.any([turn, failed.signal]);
    const writeShare = async (first: number): Promise<void> => {
      const pipe = pipes[first] as SidePipe;
      try {
        const share = { first, of: pipes.length };
        const take = (piece: Uint8Array) => {
          hasBegun = true;
          begun.resolve();
          return pipe.write(piece);
        };
        const refusal = await inspection.writeSides(document, { ...order, share }, take, stop);
        if (refusal) throw toFault(refusal, order);
      } catch (error) {
        // Once sides have been made, the other process goes on, because it may still owe an earlier one.
        if (hasBegun) pipe.end(turn.aborted ? turn.reason : error);
        else failed.abort(error);
      }
    };
    // The first side does not wait for the start of a second process.
    const own = writeShare(0);
    await Promise.race([own, begun.promise]);
    await Promise.all([own, pipes.length > 1 && hasBegun && writeShare(1)]);
    failed.signal.throwIfAborted();
  };
  const endAll = (error?: unknown): void => {
    for (const pipe of pipes) pipe.end(error);
  };
  memoryQueue.run(need, fill).then(endAll, endAll);
  try {
    for (
      let side = 0, piece = await pipes[0]?.read();
      piece;
      piece = await pipes[side % pipes.length]?.read()
    ) {
      signal.throwIfAborted();
      if (piece.length > 0) yield piece;
      else if (isRaster(spec.target)) {
        side += 1;
        yield endOfPage;
      }
    }
  } finally {
    ended.abort();
  }
}

/** The buffer of one process. An error comes out after all that was written before it. */
class SidePipe {
  readonly #stream = new TransformStream<Uint8Array, Uint8Array>(
    {},
    new ByteLengthQueuingStrategy({ highWaterMark: maxAheadBytes }),
  );
  readonly #reader = this.#stream.readable.getReader();
  readonly #writer = this.#stream.writable.getWriter();
  #isEnded = false;
  #error: unknown;

  /** Returns a promise if the buffer is full, which resolves when it has room again. */
  write(piece: Uint8Array): Promise<void> | undefined {
    if (this.#isEnded) return undefined;
    void this.#writer.write(piece);
    return (this.#writer.desiredSize ?? 0) > 0 ? undefined : this.#writer.ready;
  }

  end(error: unknown): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#error = error;
    void this.#writer.close();
  }

  /** Returns undefined at the end. */
  async read(): Promise<Uint8Array | undefined> {
    const { value } = await this.#reader.read();
    if (!value && this.#error !== undefined) throw this.#error;
    return value;
  }
}

const toFault = ({ refused }: Refusal, { stamp }: SidesOrder): Fault =>
  stamp
    ? new Fault("watermark-failed", `the document was not stamped: ${refused}`, { retry: "never" })
    : new Fault("engine-failed", `the sides were not made: ${refused}`, { retry: "later" });
