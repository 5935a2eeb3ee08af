// The entry point of an inspector process. It reads documents from stdin one at a time and reports what it
// finds. It has no network, no files except its own code, and little memory, and it may be killed at any
// time.

import { readdirSync, writeFileSync } from "node:fs";
import { getPriority, setPriority } from "node:os";
import { defined } from "#domain/defined.ts";
import {
  type DocumentFacts,
  type DocumentFormat,
  type Reflow,
  toPrintFormat,
} from "#domain/jobs/document.ts";
import { sizeOfMedia } from "#domain/jobs/paper/paper-size.ts";
import type { DriverCommand } from "#domain/printers/queue-driver.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { memoryBytes } from "#runtime/memory.ts";
import { niceness, scratchFolder } from "#runtime/sandbox.ts";
import { type OfficePaper, setPlaceUsage } from "#words/place-usage.ts";
import type { OfficeLayout, OfficePlace } from "../convert/converter-interface.ts";
import type { PdfConverters } from "../convert/pdf-converters.ts";
import { buildThumbnailPdf } from "../convert/pictures/jpeg-pdf.ts";
import { toPdf } from "../convert/to-pdf.ts";
import type { StampOrder } from "../convert/watermarks/watermark-pdf.ts";
import { peek } from "../document-stream.ts";
import { DriverFileReader, isDriverFile, streamForCounting } from "../driver-files/file-reader.ts";
import type { FileSettings } from "../driver-files/header-settings.ts";
import { headerSearchBytes } from "../driver-files/splitter.ts";
import { hasUnrenderedPicture } from "./blank-pages.ts";
import {
  createFrameReader,
  encodeFrameHeader,
  encodeJsonFrame,
  type Frame,
  frameKinds,
  maxFramePayloadBytes,
} from "./frames.ts";
import {
  createHeldDocument,
  type HeldDocument,
  holdDocument,
  streamHeldDocument,
  supportsUnnamedFiles,
  tmpfsDirectory,
} from "./held-document.ts";
import type { InspectSettings } from "./inspection-limits.ts";
import { createPclDecoder } from "./pcl/pcl.ts";
import { inspectPdf, type PdfTools } from "./pdf/pdf.ts";
import type { PdfEngineName } from "./pdf/pdf-engine.ts";
import { loadPdfium, type Pdfium } from "./pdf/pdf-pdfium.ts";
import type { Poppler } from "./pdf/pdf-poppler.ts";
import { decodeJpegSmall } from "./pictures/jpeg.ts";
import { createPwgDecoder } from "./raster/pwg.ts";
import type { RasterDecoder } from "./raster/raster.ts";
import { createUrfDecoder } from "./raster/urf.ts";
import type { InspectorResult } from "./result-validation.ts";

/** The payload of the first frame, which configures the inspector. */
export interface InspectorSetup {
  readonly settings: InspectSettings;
  readonly poppler?: Poppler;
  readonly makers: PdfConverters;
}

/** The payload of the frame that starts a document. */
export interface InspectionRequest {
  readonly format: DocumentFormat;
  readonly avoid?: PdfEngineName;
  /** The paper of a text or a picture, which states none. */
  readonly paper?: OfficePaper;
  readonly place?: OfficePlace;
  readonly title?: string;
  /** If set, the PDF is not inspected; only this page (numbered from 1) is rendered. */
  readonly picture?: number;
  /** Send a thumbnail of the first page before the result, if it can be rendered. */
  readonly firstPage?: true;
  /** Also send back the PDF that the document was converted to. */
  readonly pdf?: true;
  /** The password that opens the document. The PDF sent back is decrypted. */
  readonly password?: string;
  /** If set, the PDF is not inspected; it is sent back with this watermark. */
  readonly stamp?: StampOrder;
  /** The commands of the driver that the document's queue is tied to. */
  readonly commands?: readonly DriverCommand[];
}

/** Thumbnail resolution: a sheet comes out about a thumb's width on a phone. */
const thumbnailDpi = 30;
/**
 * Documents larger than this get no thumbnail. They are inspected with poppler, so PDFium would have to copy
 * them into its memory just for the thumbnail.
 */
const maxThumbnailSourceBytes = 32 * 1024 * 1024;

/** Results go to this file descriptor, because the engines print their warnings to stdout. */
export const answerDescriptor = 3;

/** Blocks until the daemon has room. A socket would need Node's permission to use the network. */
const send = (bytes: Uint8Array): void => writeFileSync(answerDescriptor, bytes);

class InspectionAborted extends Error {}

class InspectorProcess {
  readonly #frames: AsyncGenerator<Frame>;
  #setup: InspectorSetup | undefined;
  #pdfium: Promise<Pdfium> | undefined;
  #isSpent = false;

  constructor(input: AsyncIterable<Uint8Array>) {
    this.#frames = readFrames(input);
  }

  async run(): Promise<void> {
    for (let frame = await this.#next(); frame !== undefined; frame = await this.#next()) {
      if (frame.kind === frameKinds.hello) this.#setup = JSON.parse(payloadTextOf(frame)) as InspectorSetup;
      else if (frame.kind === frameKinds.begin && this.#setup)
        await this.#handleDocument(JSON.parse(payloadTextOf(frame)) as InspectionRequest, this.#setup);
    }
  }

  async #next(): Promise<Frame | undefined> {
    const { value, done } = await this.#frames.next();
    return done ? undefined : value;
  }

  async #handleDocument(request: InspectionRequest, setup: InspectorSetup): Promise<void> {
    setPlaceUsage(request);
    const bytes = new FramedDocument(() => this.#next());
    let found: DocumentFacts | Refusal;
    try {
      found = await this.#inspect(request, setup, bytes);
      await bytes.drain();
    } catch (error) {
      if (!(error instanceof InspectionAborted)) throw error;
      // The daemon ignores this result, because it aborted the inspection itself and knows why.
      found = refuse("document-damaged");
    }
    const result: InspectorResult = { found, spent: this.#isSpent, resident: memoryBytes() };
    send(encodeJsonFrame(frameKinds.answer, result));
  }

  async #inspect(
    request: InspectionRequest,
    setup: InspectorSetup,
    bytes: FramedDocument,
  ): Promise<DocumentFacts | Refusal> {
    if (request.pdf) return this.#inspectBuffered(request, setup, bytes);
    switch (request.format) {
      case "image/pwg-raster":
        return decodeRaster(createPwgDecoder(setup.settings), bytes);
      case "image/urf":
        return decodeRaster(createUrfDecoder(setup.settings), bytes);
      case "application/vnd.hp-PCL":
      case "application/vnd.hp-PCLXL":
        return decodeRaster(createPclDecoder(request.format, setup.settings, request.commands), bytes);
      case "application/octet-stream":
        return refuse("document-format-not-supported");
      default:
        return this.#inspectBuffered(request, setup, bytes);
    }
  }

  async #inspectBuffered(
    request: InspectionRequest,
    { settings, poppler, makers }: InspectorSetup,
    bytes: FramedDocument,
  ): Promise<DocumentFacts | Refusal> {
    const directory = supportsUnnamedFiles(tmpfsDirectory) ? tmpfsDirectory : undefined;
    const { start, document: file } = await peek(bytes.chunks(), headerSearchBytes);
    const driver = isDriverFile(request.format, start)
      ? new DriverFileReader(request.format, request.commands)
      : undefined;
    const counted = driver ? streamForCounting(request.format, file, driver) : file;
    const document = await holdDocument(counted, { maxBytes: settings.maxBytes, directory });
    if (isRefusal(document)) return document;
    try {
      if (request.stamp) return await this.#stamp(document, request.stamp, makers);
      if (request.picture !== undefined) return await this.#sendPicture(document, settings, request.picture);
      if (request.format === "image/jpeg" && !request.pdf)
        return await this.#inspectJpeg(request, document, settings);
      const tools: PdfTools = {
        settings,
        poppler: directory === undefined ? undefined : poppler,
        pdfium: () => this.#getPdfium(),
        avoid: request.avoid,
        trying: (engine) => send(encodeJsonFrame(frameKinds.trying, engine)),
        onProgress: () => send(encodeFrameHeader(frameKinds.progress, 0)),
      };
      if (toPrintFormat(request.format) !== request.format || request.pdf)
        return await this.#convertAndInspect(request, document, makers, tools, driver);
      const { found } = await inspectWithDriver(document, tools, driver, {});
      if (request.firstPage && !isRefusal(found)) await this.#sendThumbnail(document, tools);
      return found;
    } finally {
      document.close();
    }
  }

  /** Converts the document to PDF and inspects that, because the PDF is what will be printed. */
  async #convertAndInspect(
    request: InspectionRequest,
    document: HeldDocument,
    makers: PdfConverters,
    tools: PdfTools,
    driver: DriverFileReader | undefined,
  ): Promise<DocumentFacts | Refusal> {
    // PostScript that names no paper is rendered on the paper from the driver's header.
    const paper = sizeOfMedia(driver?.media ?? "");
    let requests: FileSettings = {};
    const onRequests = (requested: FileSettings): void => void (requests = requested);
    let layout: OfficeLayout = {};
    const { maxBytes, maxPages, timeoutMs } = tools.settings;
    const limits = {
      maxBytes,
      maxPages,
      cpuSeconds: Math.ceil(timeoutMs / 2_000),
      asks: onRequests,
      place: request.place,
      title: request.title,
      onLayout: (found: OfficeLayout): void => void (layout = found),
      ...(paper ? { paper } : {}),
    };
    const pdf =
      request.password === undefined
        ? await toPdf(request.format, document, makers, limits)
        : await this.#unlock(document, request.password);
    document.close(); // its memory is needed for rendering
    // If a converter or document left files behind, retire this inspector so that they are deleted with it.
    if (readdirSync(scratchFolder).length > 0) this.#isSpent = true;
    if (isRefusal(pdf)) return pdf;
    try {
      const { found, white } = await inspectWithDriver(pdf, tools, driver, requests);
      // Refuse an image that would print blank, so that nobody pays for an empty page.
      if (
        request.format.startsWith("image/") &&
        !isRefusal(found) &&
        hasUnrenderedPicture(pdf, white, tools.settings)
      )
        return refuse("document-unreadable");
      if (request.firstPage && !isRefusal(found)) await this.#sendThumbnail(pdf, tools);
      if (request.pdf && !isRefusal(found)) await this.#sendPdf(pdf);
      return isRefusal(found) ? found : addReflow(found, layout);
    } finally {
      pdf.close();
    }
  }

  /** Stamps a PDF and sends it back. The pages are not rendered, so the result gives only their number. */
  async #stamp(
    pdf: HeldDocument,
    order: StampOrder,
    { sandbox }: PdfConverters,
  ): Promise<DocumentFacts | Refusal> {
    // The shaping engine takes megabytes, so it is loaded only when needed.
    const { stampPdf } = await import("../convert/watermarks/watermark-pdf.ts");
    const count = stampPdf(pdf, order, sandbox);
    if (isRefusal(count)) return count;
    await this.#sendPdf(pdf);
    return { pages: Array(count).fill({ color: false, size: "other" }), copiesInside: 1, engine: "none" };
  }

  async #unlock(document: HeldDocument, password: string): Promise<HeldDocument | Refusal> {
    const engine = await this.#getPdfium();
    const pdf = createHeldDocument(supportsUnnamedFiles(tmpfsDirectory) ? tmpfsDirectory : undefined);
    const refusal = engine.unlock(document, password, (piece) => pdf.append(piece));
    this.#isSpent = true; // retire this process, so that the password does not stay in memory
    if (refusal) pdf.close();
    return refusal ?? pdf;
  }

  async #sendPdf(pdf: HeldDocument): Promise<void> {
    for await (const piece of streamHeldDocument(pdf)) {
      send(encodeFrameHeader(frameKinds.bytes, piece.length));
      send(piece);
    }
  }

  /**
   * Sends the thumbnail, before the result. Skipped when this is the retry of a document that crashed PDFium.
   */
  async #sendThumbnail(
    pdf: HeldDocument,
    { settings, avoid, trying }: Pick<PdfTools, "settings" | "avoid" | "trying">,
  ): Promise<void> {
    if (avoid === "pdfium" || pdf.length > maxThumbnailSourceBytes) return;
    trying("pdfium");
    await this.#sendPicture(pdf, { ...settings, dpi: thumbnailDpi }, 1);
  }

  async #inspectJpeg(
    { firstPage }: InspectionRequest,
    document: HeldDocument,
    settings: InspectSettings,
  ): Promise<DocumentFacts | Refusal> {
    const bytes = document.slice(0, document.length);
    document.close();
    const decoded = decodeJpegSmall(bytes, settings);
    if (isRefusal(decoded)) return decoded;
    const { facts, readPixels } = decoded;
    const pieces = firstPage && buildThumbnailPdf(bytes, facts, readPixels);
    if (!pieces || isRefusal(pieces)) return facts;
    const pdf = await holdDocument(pieces, { maxBytes: maxThumbnailSourceBytes, directory: undefined });
    if (!isRefusal(pdf))
      await this.#sendThumbnail(pdf, { settings, avoid: undefined, trying: () => undefined });
    return facts;
  }

  /**
   * Renders a page as PNG and sends it to the daemon. Such a request has no inspection result, so the
   * returned refusal is only a placeholder.
   */
  async #sendPicture(document: HeldDocument, settings: InspectSettings, page: number): Promise<Refusal> {
    const png = (await this.#getPdfium()).picture(document, settings, page);
    if (png && png.length <= maxFramePayloadBytes)
      send(Buffer.concat([encodeFrameHeader(frameKinds.picture, png.length), png]));
    return refuse("document-unreadable");
  }

  async #getPdfium(): Promise<Pdfium> {
    this.#pdfium ??= loadPdfium();
    const engine = await this.#pdfium;
    return {
      draw: (...args) => {
        const drawing = engine.draw(...args);
        this.#isSpent = engine.spent;
        return drawing;
      },
      picture: (...args) => {
        const png = engine.picture(...args);
        this.#isSpent = engine.spent;
        return png;
      },
      unlock: engine.unlock,
      spent: engine.spent,
    };
  }
}

/**
 * Inspects a PDF, and adds the print settings that the printer driver requested. `white` lists the numbers of
 * the blank pages.
 */
async function inspectWithDriver(
  pdf: HeldDocument,
  tools: PdfTools,
  driver: DriverFileReader | undefined,
  requests: FileSettings,
): Promise<{ found: DocumentFacts | Refusal; white: readonly number[] }> {
  let white: readonly number[] = [];
  const found = await inspectPdf(pdf, { ...tools, blank: (pages) => (white = pages) });
  return { found: driver ? driver.describe(found, requests, white) : found, white };
}

function addReflow(
  facts: DocumentFacts,
  { statedPages, replacedFont, linkedPicture }: OfficeLayout,
): DocumentFacts {
  const counted = facts.pages.length;
  const pages = statedPages && statedPages !== counted ? { stated: statedPages, counted } : undefined;
  const reflow: Reflow = defined({
    pages,
    replacedFont: replacedFont || undefined,
    linkedPicture: linkedPicture || undefined,
  });
  return Object.keys(reflow).length > 0 ? { ...facts, reflow } : facts;
}

/** Reads the bytes of one document from the frame stream. */
class FramedDocument {
  readonly #next: () => Promise<Frame | undefined>;
  #isDone = false;

  constructor(next: () => Promise<Frame | undefined>) {
    this.#next = next;
  }

  async *chunks(): AsyncGenerator<Uint8Array> {
    for (let chunk = await this.#chunk(); chunk !== undefined; chunk = await this.#chunk()) yield chunk;
  }

  /** Reads and discards the rest of the document. */
  async drain(): Promise<void> {
    while ((await this.#chunk()) !== undefined);
  }

  async #chunk(): Promise<Uint8Array | undefined> {
    if (this.#isDone) return undefined;
    const frame = await this.#next();
    if (frame?.kind === frameKinds.bytes) return frame.payload;
    this.#isDone = true;
    if (frame?.kind !== frameKinds.end) throw new InspectionAborted();
    return undefined;
  }
}

async function decodeRaster(decoder: RasterDecoder, bytes: FramedDocument): Promise<DocumentFacts | Refusal> {
  for await (const chunk of bytes.chunks()) {
    if (!decoder.push(chunk)) break;
  }
  return decoder.finish();
}

async function* readFrames(input: AsyncIterable<Uint8Array>): AsyncGenerator<Frame> {
  const reader = createFrameReader();
  for await (const chunk of input) yield* reader.push(chunk);
}

const payloadTextOf = (frame: Frame): string => new TextDecoder().decode(frame.payload);

if (import.meta.main) {
  // Lower this process's own priority, in case the sandbox started it before the daemon could renice it. If
  // the priority is already lower, leave it, because it cannot be raised again.
  if (getPriority() < niceness) setPriority(niceness);
  await new InspectorProcess(process.stdin).run();
  process.exit(0);
}
