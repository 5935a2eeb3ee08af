// Rewrites a PWG or Apple raster to suit a printer: format, resolution, pixel type, sides and the flip of
// back sides. Needs no external program.
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { isTintedPage } from "#domain/jobs/document.ts";
import { backTransform, isColorType, type RasterFormat, uprightTransform } from "#domain/printers/raster.ts";
import { isRefusal } from "#domain/refusal.ts";
import { inspectDefaults } from "#printing/documents/inspect/inspection-limits.ts";
import { createPwgDecoder } from "#printing/documents/inspect/raster/pwg.ts";
import type { LineSink, RasterPage } from "#printing/documents/inspect/raster/raster.ts";
import { createUrfDecoder } from "#printing/documents/inspect/raster/urf.ts";
import type { Clock } from "#runtime/clock.ts";
import { waitForNextTurn } from "#runtime/event-loop.ts";
import { Fault } from "#runtime/faults.ts";
import { endOfPage } from "./raster-copies.ts";
import { createLineScaler, createPixelReader, createRowScaler, LineAssembler } from "./raster-lines.ts";
import { type CodedLineSink, RunCopier, RunMirror } from "./raster-runs.ts";
import { createLineEncoder, writePageHeader } from "./write-raster.ts";

export interface RewriteParts {
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/**
 * The raster decoder is fed pieces of this size, so that the event loop can run between them. They are small,
 * because a few bytes can be scaled to a whole page.
 */
const pieceBytes = 512;
const maxBusyMs = 10;
/** Lines are passed on in blocks of this size, because encrypting each by itself costs more than coding it. */
const blockBytes = 64 * 1024;
/** The largest width of a page, in dots. A0 at 1200 dpi is 39 732 by 56 173 dots. */
const maxWidthDots = 65_536;
/** A banner may be 44 metres long at 600 dpi, and have 15 m². */
const maxHeightDots = 2 ** 20;
const maxPageDots = 2 ** 33;
/**
 * Memory limit for a page that must be flipped vertically because it is on the back of a sheet. Such a page
 * is buffered whole, in encoded form. An A4 photograph at 600 dpi takes 105 MB.
 */
const maxTurnedBytes = 128 * 1024 * 1024;

const isTooLarge = (width: number, height: number): boolean =>
  width > maxWidthDots || height > maxHeightDots || width * height > maxPageDots;

const engineFault = (message: string): Fault => new Fault("engine-failed", message, { retry: "never" });

/**
 * Yields the pages of one copy, without the file header, and `endOfPage` after each. Throws Fault engine-failed if the raster is damaged,
 * too large or has a different page count than was paid for. Throws the signal's reason on abort.
 */
export async function* rewriteRaster(
  document: AsyncIterable<Uint8Array>,
  format: RasterFormat,
  order: ConversionSpec,
  { clock, signal }: RewriteParts,
): AsyncGenerator<Uint8Array> {
  const writer = new PageWriter(order, format === order.target);
  const createDecoder = format === "image/urf" ? createUrfDecoder : createPwgDecoder;
  const decoder = createDecoder(inspectDefaults, (page, header) => writer.open(page, header));
  let yieldedAt = clock.monotonic();
  for await (const chunk of document) {
    for (let at = 0; at < chunk.length; at += pieceBytes) {
      if (!decoder.push(chunk.subarray(at, at + pieceBytes))) throw engineFault("the raster cannot be read");
      if (clock.monotonic() - yieldedAt < maxBusyMs) continue;
      yield* writer.output.splice(0);
      await waitForNextTurn();
      signal.throwIfAborted();
      yieldedAt = clock.monotonic();
    }
    if (writer.output.length > 0) yield* writer.output.splice(0);
  }
  if (isRefusal(decoder.finish())) throw engineFault("the raster is cut short");
  const expected = order.impressions / order.copies;
  if (writer.pages !== expected) throw engineFault(`the raster has ${writer.pages} sides of ${expected}`);
}

/** Writes the chosen pages of a raster while they are decoded. */
class PageWriter {
  /** Output chunks that the caller has not collected yet. */
  readonly output: Uint8Array[] = [];
  /** Pages begun so far. */
  pages = 0;
  readonly #order: ConversionSpec;
  readonly #keepsHeaders: boolean;
  #pageNumber = 0;
  #block = new Uint8Array(0);
  #blockFilled = 0;

  constructor(order: ConversionSpec, keepsHeaders: boolean) {
    this.#order = order;
    this.#keepsHeaders = keepsHeaders;
  }

  /** Starts the next source page. Returns undefined to skip a page outside the requested ranges. */
  open(page: RasterPage, original: Uint8Array): LineSink | undefined {
    const { target, pageRanges, dpi, gray, sides, back, impressions } = this.#order;
    const number = ++this.#pageNumber;
    if (pageRanges && !pageRanges.some(([from, to]) => number >= from && number <= to)) return undefined;
    const width = Math.max(1, Math.round((page.width * dpi) / page.dpiX));
    const height = Math.max(1, Math.round((page.height * dpi) / page.dpiY));
    if (isTooLarge(width, height) || isTooLarge(page.width, page.height))
      throw engineFault(`page ${number} of the raster is too large`);
    const type = this.#order.rasterType ?? (gray ? "sgray_8" : "srgb_8");
    const transform = this.pages++ % 2 === 1 ? backTransform(back, sides) : uprightTransform;
    const header = { width, height, dpi, size: page.size, type, sides, transform, pages: impressions };
    this.#write(writePageHeader(target as RasterFormat, header, this.#keepsHeaders ? original : undefined));

    const [across, down] = page.transform ?? uprightTransform;
    const isMirrored = across !== transform[0];
    const lines = this.#createLineSink(down !== transform[1]);
    const dropsColor = (gray || isTintedPage(this.#order, number)) && isColorType(type);
    const keepsPixels = page.type === type && !page.isInk && !dropsColor;
    if (keepsPixels && width === page.width && height === page.height)
      return isMirrored ? new RunMirror(page, lines) : new RunCopier(page, lines);
    const channels = isColorType(type) && page.color !== "gray" && !dropsColor ? 3 : 1;
    const readPixels = createPixelReader(page, channels);
    const scaleLine = createLineScaler(page.width, width, channels, isMirrored);
    const addLine = createRowScaler(
      page.height,
      height,
      width * channels,
      createLineEncoder(header, channels, lines.add),
    );
    return new LineAssembler(page, (line, repeat, isLast) => {
      addLine(scaleLine(readPixels(line)), repeat);
      if (isLast) lines.end();
    });
  }

  /**
   * Collects a page's encoded lines. They are written immediately or, if `isReversed`, in reverse order at
   * the end of the page.
   */
  #createLineSink(isReversed: boolean): CodedLineSink {
    const waiting: Uint8Array[] = [];
    let waitingBytes = 0;
    return {
      add: (encoded) => {
        if (!isReversed) return this.#write(encoded);
        waitingBytes += encoded.length;
        if (waitingBytes > maxTurnedBytes)
          throw engineFault("a back of the raster is too large to be turned");
        waiting.push(encoded.slice());
      },
      end: () => {
        this.#passBlockOn();
        // These lines are not copied into blocks, which would hold the page in memory twice.
        for (const encoded of waiting.reverse()) this.output.push(encoded);
        this.output.push(endOfPage);
      },
    };
  }

  #write(bytes: Uint8Array): void {
    if (this.#blockFilled + bytes.length > this.#block.length) {
      this.#passBlockOn();
      this.#block = new Uint8Array(Math.max(blockBytes, bytes.length));
    }
    this.#block.set(bytes, this.#blockFilled);
    this.#blockFilled += bytes.length;
  }

  #passBlockOn(): void {
    if (this.#blockFilled > 0) this.output.push(this.#block.subarray(0, this.#blockFilled));
    this.#block = this.#block.subarray(this.#blockFilled);
    this.#blockFilled = 0;
  }
}
