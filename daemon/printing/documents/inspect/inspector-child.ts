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
import { type ShrinkOrder, shrinkPicture } from "../convert/pictures/decode-picture.ts";
import { readJpegPicture } from "../convert/pictures/jpeg-header.ts";
import { isLong, turnUpright } from "../convert/pictures/picture-pdf.ts";
import {
  drawPreview,
  type PreviewOrder,
  type SidesOrder,
  type SidesOutput,
  type SidesTools,
  writeSides,
} from "../convert/sides/write-sides.ts";
import { toPdf } from "../convert/to-pdf.ts";
import { peek } from "../document-stream.ts";
import { DriverFileReader, isDriverFile, streamForCounting } from "../driver-files/file-reader.ts";
import type { FileSettings } from "../driver-files/header-settings.ts";
import { headerSearchBytes } from "../driver-files/splitter.ts";
import { hasUnrenderedPicture } from "./blank-pages.ts";
import {
  createFrameReader,
  encodeBytesFrames,
  encodeFrameHeader,
  encodeJsonFrame,
  type Frame,
  frameKinds,
  maxFramePayloadBytes,
} from "./frames.ts";
import {
  type HeldDocument,
  holdDocument,
  holdPieces,
  streamHeldDocument,
  supportsUnnamedFiles,
  tmpfsDirectory,
} from "./held-document.ts";
import { type InspectSettings, pagesPerTimeout } from "./inspection-limits.ts";
import { createPclDecoder } from "./pcl/pcl.ts";
import { inspectPdf } from "./pdf/pdf.ts";
import { PdfDamage, PdfTooLarge } from "./pdf/pdf-syntax.ts";
import { PdfRefused } from "./pdf/pdfium-document.ts";
import { loadPdfium, type Pdfium } from "./pdf/pdfium-library.ts";
import { type PreparedPdf, preparePdf, rewritePdf } from "./pdf/prepare-pdf.ts";
import { shrinkJpegs } from "./pdf/shrink-jpegs.ts";
import { inspectJpeg } from "./pictures/jpeg.ts";
import { createPwgDecoder } from "./raster/pwg.ts";
import type { RasterDecoder } from "./raster/raster.ts";
import { createUrfDecoder } from "./raster/urf.ts";
import type { InspectorResult } from "./result-validation.ts";

/** The payload of the first frame, which configures the inspector. */
export interface InspectorSetup {
  readonly settings: InspectSettings;
  readonly makers: PdfConverters;
}

/** The payload of the frame that starts a document. */
export interface InspectionRequest {
  readonly format: DocumentFormat;
  /** The paper of a text or a picture, which states none. */
  readonly paper?: OfficePaper;
  readonly place?: OfficePlace | undefined;
  readonly title?: string | undefined;
  /** If set, the PDF is not inspected; only this side (numbered from 1) is rendered. */
  readonly picture?: { readonly side: number; readonly order?: PreviewOrder | undefined };
  /** If set, the picture is not inspected; it is sent back smaller, as its width in two bytes and its RGB pixels. */
  readonly shrink?: ShrinkOrder;
  /** Send a thumbnail of the first page before the result, if it can be rendered. */
  readonly firstPage?: boolean;
  /** Also send back the PDF that the document was converted to. */
  readonly pdf?: true;
  /** The password that opens the document. The PDF sent back is decrypted. */
  readonly password?: string;
  /** If set, the PDF is not inspected; its printed sides are sent back. */
  readonly sides?: SidesOrder;
  /** The commands of the driver that the document's queue is tied to. */
  readonly commands?: readonly DriverCommand[] | undefined;
}

/** Placeholder facts for the reply to a request that draws pages instead of counting them. */
const withoutFacts: DocumentFacts = {
  pages: [{ color: false, size: "other" }],
  copiesInside: 1,
  engine: "none",
};

/** At this resolution a sheet comes out about a thumb's width on a phone. */
const thumbnail = { side: 1, order: { spec: {} } as PreviewOrder, dpi: 30 };
/** A printed side is shown larger than a page that is only to be recognised. */
const previewDpi = 76;
/** Keeps the PNG of a poster within one frame. */
const maxPreviewPixels = 600_000;
/** The bytes of the sides are sent in blocks, because a frame for each line would cost more than coding it. */
const blockBytes = 512 * 1024;

/** Results go to this file descriptor, because the engines print their warnings to stdout. */
export const answerDescriptor = 3;

/** Blocks until the daemon has room. A socket would need Node's permission to use the network. */
const send = (bytes: Uint8Array): void => writeFileSync(answerDescriptor, bytes);

function sendBytes(bytes: Uint8Array): void {
  for (const part of encodeBytesFrames(bytes)) send(part);
}

function sendPicture(bytes: Uint8Array): void {
  send(encodeFrameHeader(frameKinds.picture, bytes.length));
  send(bytes);
}

class InspectionAborted extends Error {}

class InspectorProcess {
  readonly #settings: InspectSettings;
  readonly #converters: PdfConverters;
  #pdfium: Promise<Pdfium> | undefined;
  #isSpent = false;

  constructor({ settings, makers }: InspectorSetup) {
    this.#settings = settings;
    this.#converters = makers;
  }

  async handleDocument(request: InspectionRequest, bytes: FramedDocument): Promise<void> {
    setPlaceUsage(request);
    let found: DocumentFacts | Refusal;
    try {
      found = await this.#inspect(request, bytes);
      for await (const _ of bytes.chunks()); // discard the rest of the document
    } catch (error) {
      // The daemon ignores the result of an inspection that it has aborted itself.
      if (error instanceof InspectionAborted || error instanceof PdfDamage)
        found = refuse("document-damaged");
      else if (error instanceof PdfTooLarge) found = refuse("document-too-large");
      else if (error instanceof PdfRefused) found = error.refusal;
      else throw error;
    }
    const result: InspectorResult = { found, spent: this.#isSpent, resident: memoryBytes() };
    send(encodeJsonFrame(frameKinds.answer, result));
  }

  async #inspect(request: InspectionRequest, bytes: FramedDocument): Promise<DocumentFacts | Refusal> {
    if (request.pdf) return this.#inspectBuffered(request, bytes);
    switch (request.format) {
      case "image/pwg-raster":
        return decodeRaster(createPwgDecoder(this.#settings), bytes);
      case "image/urf":
        return decodeRaster(createUrfDecoder(this.#settings), bytes);
      case "application/vnd.hp-PCL":
      case "application/vnd.hp-PCLXL":
        return decodeRaster(createPclDecoder(request.format, this.#settings, request.commands), bytes);
      case "application/octet-stream":
        return refuse("document-format-not-supported");
      default:
        return this.#inspectBuffered(request, bytes);
    }
  }

  async #inspectBuffered(
    request: InspectionRequest,
    bytes: FramedDocument,
  ): Promise<DocumentFacts | Refusal> {
    const directory = supportsUnnamedFiles(tmpfsDirectory) ? tmpfsDirectory : undefined;
    const { start, document: file } = await peek(bytes.chunks(), headerSearchBytes);
    const driver = isDriverFile(request.format, start)
      ? new DriverFileReader(request.format, request.commands)
      : undefined;
    const counted = driver ? streamForCounting(request.format, file, driver) : file;
    const document = await holdDocument(counted, { maxBytes: this.#settings.maxBytes, directory });
    if (isRefusal(document)) return document;
    using _ = document;
    if (request.sides) return await this.#sendSides(document, request.sides);
    if (request.shrink) return await sendPixels(document, request.shrink);
    if (request.picture) {
      const { side, order = thumbnail.order } = request.picture;
      const dpi = request.picture.order ? previewDpi : this.#settings.dpi;
      await this.#sendPicture(await this.#prepare(document), { side, order, dpi });
      return withoutFacts;
    }
    if (request.format === "image/jpeg" && !request.pdf) return await this.#inspectJpeg(request, document);
    if (toPrintFormat(request.format) !== request.format || request.pdf)
      return await this.#convertAndInspect(request, document, driver);
    return await this.#inspectPdf(
      request,
      document,
      async (facts, blank) => driver?.describe(facts, {}, blank) ?? facts,
    );
  }

  /** Converts the document to PDF and inspects that, because the PDF is what will be printed. */
  async #convertAndInspect(
    request: InspectionRequest,
    document: HeldDocument,
    driver: DriverFileReader | undefined,
  ): Promise<DocumentFacts | Refusal> {
    // PostScript that names no paper is rendered on the paper from the driver's header.
    const paper = sizeOfMedia(driver?.media ?? "");
    let requests: FileSettings = {};
    const onRequests = (requested: FileSettings): void => void (requests = requested);
    let layout: OfficeLayout = {};
    const { maxBytes, maxPages, timeoutMs } = this.#settings;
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
        ? await toPdf(request.format, document, this.#converters, limits)
        : await this.#unlock(document, request.password);
    if (pdf !== document) document.close(); // its memory is needed for rendering
    // If a converter or document left files behind, retire this inspector so that they are deleted with it.
    if (readdirSync(scratchFolder).length > 0) this.#isSpent = true;
    if (isRefusal(pdf)) return pdf;
    using _ = pdf;
    const found = await this.#inspectPdf(request, pdf, async (facts, blank) =>
      // Refuse an image that would print blank, so that nobody pays for an empty page.
      request.format.startsWith("image/") && (await hasUnrenderedPicture(pdf, blank, this.#settings))
        ? refuse("document-unreadable")
        : (driver?.describe(facts, requests, blank) ?? facts),
    );
    if (isRefusal(found)) return found;
    if (request.pdf) for await (const piece of streamHeldDocument(pdf)) sendBytes(piece);
    return addReflow(found, layout);
  }

  /** `complete` gets the numbers of the blank pages too, and may add to the facts or refuse the document. */
  async #inspectPdf(
    { firstPage }: InspectionRequest,
    pdf: HeldDocument,
    complete: (facts: DocumentFacts, blankPages: readonly number[]) => Promise<DocumentFacts | Refusal>,
  ): Promise<DocumentFacts | Refusal> {
    const prepared = await this.#prepare(pdf);
    const onPage = (count: number): void => {
      if (count % pagesPerTimeout === 0) send(encodeFrameHeader(frameKinds.progress, 0));
    };
    const tools = { settings: this.#settings, pdfium: await this.#getPdfium(), onPage };
    using _ = await shrinkJpegs(prepared, tools);
    const { facts, blankPages } = inspectPdf(prepared, tools);
    const found = await complete(facts, blankPages);
    if (firstPage && !isRefusal(found)) await this.#sendPicture(prepared, thumbnail);
    return found;
  }

  async #prepare(pdf: HeldDocument): Promise<PreparedPdf> {
    return preparePdf(pdf, this.#settings, await this.#getPdfium());
  }

  async #sendSides(pdf: HeldDocument, order: SidesOrder): Promise<DocumentFacts> {
    const output = createSidesOutput();
    await writeSides(await this.#prepare(pdf), order, await this.#getSidesTools(), output);
    output.flush();
    return withoutFacts;
  }

  async #unlock(document: HeldDocument, password: string): Promise<HeldDocument> {
    this.#isSpent = true; // retire this process, so that the password does not stay in memory
    rewritePdf(await this.#getPdfium(), document, { password });
    return document;
  }

  async #inspectJpeg(request: InspectionRequest, document: HeldDocument): Promise<DocumentFacts | Refusal> {
    const bytes = document.slice(0, document.length);
    const picture = readJpegPicture(bytes);
    if (picture && isLong(turnUpright(picture))) {
      const found = await this.#convertAndInspect(request, document, undefined);
      // A printer that reads JPEG would shrink it onto one page.
      return isRefusal(found) || found.pages.length === 1 ? found : { ...found, needsCorrection: true };
    }
    document.close();
    const jpeg = await inspectJpeg(bytes, this.#settings);
    if (isRefusal(jpeg)) return jpeg;
    const { facts, thumbnailPdf } = jpeg;
    if (request.firstPage)
      await this.#sendPicture(await this.#prepare(holdPieces(thumbnailPdf, undefined)), thumbnail);
    return facts;
  }

  async #sendPicture(pdf: PreparedPdf, { side, order, dpi }: typeof thumbnail): Promise<void> {
    const png = await drawPreview(pdf, order, await this.#getSidesTools(), {
      side,
      dpi,
      maxPixels: maxPreviewPixels,
    });
    if (png && png.length <= maxFramePayloadBytes) sendPicture(png);
  }

  async #getSidesTools(): Promise<SidesTools> {
    return { pdfium: await this.#getPdfium(), converters: this.#converters };
  }

  #getPdfium(): Promise<Pdfium> {
    return (this.#pdfium ??= loadPdfium());
  }
}

async function sendPixels(document: HeldDocument, order: ShrinkOrder): Promise<DocumentFacts | Refusal> {
  const pixels = await shrinkPicture(document, order);
  if (isRefusal(pixels)) return pixels;
  sendPicture(Buffer.concat([Buffer.of(pixels.width >> 8, pixels.width), pixels.rgb]));
  return withoutFacts;
}

function createSidesOutput(): SidesOutput & { flush(): void } {
  const block = new Uint8Array(blockBytes);
  let filled = 0;
  const flush = (): void => {
    sendBytes(block.subarray(0, filled));
    filled = 0;
  };
  return {
    flush,
    write(bytes) {
      if (filled + bytes.length > blockBytes) flush();
      if (bytes.length > blockBytes) return sendBytes(bytes);
      block.set(bytes, filled);
      filled += bytes.length;
    },
    endSide() {
      flush();
      send(encodeFrameHeader(frameKinds.side, 0));
    },
  };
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
  readonly #frames: AsyncIterator<Frame, undefined>;
  #isDone = false;

  constructor(frames: AsyncIterator<Frame, undefined>) {
    this.#frames = frames;
  }

  /** Each call goes on where the last one stopped. */
  async *chunks(): AsyncGenerator<Uint8Array> {
    while (!this.#isDone) {
      const { value: frame } = await this.#frames.next();
      this.#isDone = frame?.kind !== frameKinds.bytes;
      if (frame?.kind === frameKinds.bytes) yield frame.payload;
      else if (frame?.kind !== frameKinds.end) throw new InspectionAborted();
    }
  }
}

async function decodeRaster(decoder: RasterDecoder, bytes: FramedDocument): Promise<DocumentFacts | Refusal> {
  for await (const chunk of bytes.chunks()) {
    if (!decoder.push(chunk)) break;
  }
  return decoder.finish();
}

async function* readFrames(input: AsyncIterable<Uint8Array>): AsyncGenerator<Frame, undefined> {
  const reader = createFrameReader();
  for await (const chunk of input) yield* reader.push(chunk);
}

const parsePayload = <T>({ payload }: Frame): T => JSON.parse(new TextDecoder().decode(payload));

if (import.meta.main) {
  // Lower this process's own priority, in case the sandbox started it before the daemon could renice it. If
  // the priority is already lower, leave it, because it cannot be raised again.
  if (getPriority() < niceness) setPriority(niceness);
  const frames = readFrames(process.stdin);
  let inspector: InspectorProcess | undefined;
  for await (const frame of frames)
    if (frame.kind === frameKinds.hello) inspector = new InspectorProcess(parsePayload(frame));
    else if (frame.kind === frameKinds.begin)
      await inspector?.handleDocument(parsePayload(frame), new FramedDocument(frames));
  process.exit(0);
}
