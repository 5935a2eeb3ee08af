// The program of an inspector process. It has no network, no files but its own code and little memory, and may be killed at any time; it
// reads one document after the other from its input and answers what it found.
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { Socket } from "node:net";
import { getPriority, setPriority } from "node:os";
import { type DocumentFacts, type DocumentFormat, printedAs } from "../../../domain/document.ts";
import { sizeOfMedia } from "../../../domain/paper.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { memoryBytes } from "../../../runtime/memory.ts";
import { niceness, scratchFolder } from "../../../runtime/sandbox.ts";
import type { PdfMakers } from "../convert/pdf-makers.ts";
import { toPdf } from "../convert/to-pdf.ts";
import { peek } from "../document-stream.ts";
import { countedCopy, DriverFileReader, isDriverFile } from "../driver-files/file-reader.ts";
import type { FileSettings } from "../driver-files/header-settings.ts";
import { startBytes } from "../driver-files/splitter.ts";
import type { Answer } from "./answer.ts";
import { hidesPicture } from "./blank-pages.ts";
import { createFrameReader, type Frame, frameHeader, jsonFrame, kinds, mostPayloadBytes } from "./frames.ts";
import {
  emptyDocument,
  hasMemoryFiles,
  type HeldDocument,
  holdDocument,
  memoryFiles,
} from "./held-document.ts";
import { inspectJpeg } from "./jpeg.ts";
import { createPclDecoder } from "./pcl.ts";
import { inspectPdf, type PdfTools } from "./pdf.ts";
import type { PdfEngineName } from "./pdf-engine.ts";
import { loadPdfium, type Pdfium } from "./pdf-pdfium.ts";
import type { Poppler } from "./pdf-poppler.ts";
import { createPwgDecoder } from "./pwg.ts";
import type { RasterDecoder } from "./raster.ts";
import type { InspectSettings } from "./settings.ts";
import { createUrfDecoder } from "./urf.ts";

/** The first frame. */
export interface InspectorSetup {
  readonly settings: InspectSettings;
  readonly poppler?: Poppler;
  readonly makers: PdfMakers;
}

/** Begins a document. */
export interface InspectionRequest {
  readonly format: DocumentFormat;
  readonly avoid?: PdfEngineName;
  /** Nothing is looked for: this page of a PDF, from 1, is drawn. */
  readonly picture?: number;
  /** Sends a small picture of the first page before the answer, where it can be drawn. */
  readonly firstPage?: true;
  /** The PDF that is made of it is handed over, too. */
  readonly pdf?: true;
  /** Password that opens the document: the PDF that is made of it needs none. */
  readonly password?: string;
}

const pieceBytes = 256 * 1024;

/** A sheet as wide as a thumb on a phone's screen. */
const pictureDpi = 30;
/** Larger documents are drawn by poppler, and would be copied into PDFium's memory for their picture alone. */
const mostPictureBytes = 32 * 1024 * 1024;

/** Answers leave here: engines print their complaints on the standard output. */
export const answerDescriptor = 3;

class InspectionAborted extends Error {}

class InspectorProcess {
  readonly #frames: AsyncGenerator<Frame>;
  readonly #out = new Socket({ fd: answerDescriptor, readable: false, writable: true });
  #hello: InspectorSetup | undefined;
  #pdfium: Promise<Pdfium> | undefined;
  #spent = false;

  constructor(input: AsyncIterable<Uint8Array>) {
    this.#frames = framesOf(input);
  }

  async run(): Promise<void> {
    for (let frame = await this.#next(); frame !== undefined; frame = await this.#next()) {
      if (frame.kind === kinds.hello) this.#hello = JSON.parse(text(frame)) as InspectorSetup;
      else if (frame.kind === kinds.begin && this.#hello)
        await this.#document(JSON.parse(text(frame)) as InspectionRequest, this.#hello);
    }
  }

  async #next(): Promise<Frame | undefined> {
    const { value, done } = await this.#frames.next();
    return done ? undefined : value;
  }

  async #document(begin: InspectionRequest, hello: InspectorSetup): Promise<void> {
    const bytes = new FramedDocument(() => this.#next());
    let found: DocumentFacts | Refusal;
    try {
      found = await this.#look(begin, hello, bytes);
      await bytes.drain();
    } catch (error) {
      if (!(error instanceof InspectionAborted)) throw error;
      found = refuse("document-damaged"); // not read: the daemon has its own reason
    }
    const answer: Answer = { found, spent: this.#spent, resident: memoryBytes() };
    this.#out.write(jsonFrame(kinds.answer, answer));
  }

  async #look(
    begin: InspectionRequest,
    hello: InspectorSetup,
    bytes: FramedDocument,
  ): Promise<DocumentFacts | Refusal> {
    if (begin.pdf) return this.#held(begin, hello, bytes);
    switch (begin.format) {
      case "image/pwg-raster":
        return decodeRaster(createPwgDecoder(hello.settings), bytes);
      case "image/urf":
        return decodeRaster(createUrfDecoder(hello.settings), bytes);
      case "application/vnd.hp-PCL":
      case "application/vnd.hp-PCLXL":
        return decodeRaster(createPclDecoder(begin.format, hello.settings), bytes);
      case "application/octet-stream":
        return refuse("document-format-not-supported");
      default:
        return this.#held(begin, hello, bytes);
    }
  }

  async #held(
    begin: InspectionRequest,
    { settings, poppler, makers }: InspectorSetup,
    bytes: FramedDocument,
  ): Promise<DocumentFacts | Refusal> {
    const directory = hasMemoryFiles(memoryFiles) ? memoryFiles : undefined;
    const { start, document: file } = await peek(bytes.chunks(), startBytes);
    const driver = isDriverFile(begin.format, start) ? new DriverFileReader(begin.format) : undefined;
    const counted = driver ? countedCopy(begin.format, file, driver) : file;
    const document = await holdDocument(counted, { mostBytes: settings.mostBytes, directory });
    if (isRefusal(document)) return document;
    try {
      if (begin.picture !== undefined) return await this.#picture(document, settings, begin.picture);
      if (begin.format === "image/jpeg" && !begin.pdf) {
        const found = inspectJpeg(document.slice(0, document.length), settings);
        if (begin.firstPage && !isRefusal(found)) await this.#pictureOfJpeg(document, makers, settings);
        return found;
      }
      const tools: PdfTools = {
        settings,
        poppler: directory === undefined ? undefined : poppler,
        pdfium: () => this.#engine(),
        avoid: begin.avoid,
        trying: (engine) => this.#out.write(jsonFrame(kinds.trying, engine)),
      };
      if (printedAs(begin.format) !== begin.format || begin.pdf)
        return await this.#made(begin, document, makers, tools, driver);
      const { found } = await inspectWithDriver(document, tools, driver, {});
      if (begin.firstPage && !isRefusal(found)) await this.#firstPage(document, tools);
      return found;
    } finally {
      document.close();
    }
  }

  /** Looks into the PDF that is made of it: that is what will be printed. */
  async #made(
    begin: InspectionRequest,
    document: HeldDocument,
    makers: PdfMakers,
    tools: PdfTools,
    driver: DriverFileReader | undefined,
  ): Promise<DocumentFacts | Refusal> {
    // A program draws on the header's paper where it names none, and then its pages have that size.
    const paper = sizeOfMedia(driver?.media ?? "");
    let requests: FileSettings = {};
    const asks = (own: FileSettings): void => void (requests = own);
    const { mostBytes, mostPages, timeoutMs } = tools.settings;
    const limits = {
      mostBytes,
      mostPages,
      cpuSeconds: Math.ceil(timeoutMs / 2_000),
      asks,
      ...(paper ? { paper } : {}),
    };
    const pdf =
      begin.password === undefined
        ? await toPdf(begin.format, document, makers, limits)
        : await this.#unlocked(document, begin.password);
    // Files that a program or a document left behind go with this inspector.
    if (readdirSync(scratchFolder).length > 0) this.#spent = true;
    if (isRefusal(pdf)) return pdf;
    try {
      const { found, white } = await inspectWithDriver(pdf, tools, driver, requests);
      // Paid for, and nothing on the paper: the document waits instead.
      if (begin.format.startsWith("image/") && !isRefusal(found) && hidesPicture(pdf, white, tools.settings))
        return refuse("document-unreadable");
      if (begin.firstPage && !isRefusal(found)) await this.#firstPage(pdf, tools);
      if (begin.pdf && !isRefusal(found)) await this.#handOver(pdf);
      return found;
    } finally {
      pdf.close();
    }
  }

  async #unlocked(document: HeldDocument, password: string): Promise<HeldDocument | Refusal> {
    const engine = await this.#engine();
    const pdf = emptyDocument(hasMemoryFiles(memoryFiles) ? memoryFiles : undefined);
    const refused = engine.unlock(document, password, (piece) => pdf.append(piece));
    this.#spent = true; // a password ends with the process that heard it
    if (refused) pdf.close();
    return refused ?? pdf;
  }

  async #handOver(pdf: HeldDocument): Promise<void> {
    for (let at = 0; at < pdf.length; at += pieceBytes) {
      const piece = pdf.slice(at, at + pieceBytes).slice(); // the document may be closed before the pipe took it
      this.#out.write(frameHeader(kinds.bytes, piece.length));
      if (!this.#out.write(piece)) await once(this.#out, "drain");
    }
  }

  /** Goes before the answer. A document that PDFium died of is looked into once more, without a picture. */
  async #firstPage(
    pdf: HeldDocument,
    { settings, avoid, trying }: Pick<PdfTools, "settings" | "avoid" | "trying">,
  ): Promise<void> {
    if (avoid === "pdfium" || pdf.length > mostPictureBytes) return;
    trying("pdfium");
    await this.#picture(pdf, { ...settings, dpi: pictureDpi }, 1);
  }

  async #pictureOfJpeg(document: HeldDocument, makers: PdfMakers, settings: InspectSettings): Promise<void> {
    const { mostBytes, mostPages, timeoutMs } = settings;
    const pdf = await toPdf("image/jpeg", document, makers, {
      mostBytes,
      mostPages,
      cpuSeconds: Math.ceil(timeoutMs / 2_000),
      asks: () => undefined,
    });
    if (isRefusal(pdf)) return;
    try {
      await this.#firstPage(pdf, { settings, avoid: undefined, trying: () => undefined });
    } finally {
      pdf.close();
    }
  }

  /** Answers with what is always refused: the picture, where there is one, went before it. */
  async #picture(document: HeldDocument, settings: InspectSettings, page: number): Promise<Refusal> {
    const png = (await this.#engine()).picture(document, settings, page);
    if (png && png.length <= mostPayloadBytes)
      this.#out.write(Buffer.concat([frameHeader(kinds.picture, png.length), png]));
    return refuse("document-unreadable");
  }

  async #engine(): Promise<Pdfium> {
    this.#pdfium ??= loadPdfium();
    const engine = await this.#pdfium;
    return {
      draw: (...args) => {
        const drawing = engine.draw(...args);
        this.#spent = engine.spent;
        return drawing;
      },
      picture: (...args) => {
        const png = engine.picture(...args);
        this.#spent = engine.spent;
        return png;
      },
      unlock: engine.unlock,
      spent: engine.spent,
    };
  }
}

/** Inspects a PDF, and adds what its driver asked for. `white`: numbers of the pages without ink. */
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

/** The bytes of one document among the frames. */
class FramedDocument {
  readonly #next: () => Promise<Frame | undefined>;
  #over = false;

  constructor(next: () => Promise<Frame | undefined>) {
    this.#next = next;
  }

  async *chunks(): AsyncGenerator<Uint8Array> {
    for (let chunk = await this.#chunk(); chunk !== undefined; chunk = await this.#chunk()) yield chunk;
  }

  /** Drops input that is not needed any more. */
  async drain(): Promise<void> {
    while ((await this.#chunk()) !== undefined);
  }

  async #chunk(): Promise<Uint8Array | undefined> {
    if (this.#over) return undefined;
    const frame = await this.#next();
    if (frame?.kind === kinds.bytes) return frame.payload;
    this.#over = true;
    if (frame?.kind !== kinds.end) throw new InspectionAborted();
    return undefined;
  }
}

async function decodeRaster(decoder: RasterDecoder, bytes: FramedDocument): Promise<DocumentFacts | Refusal> {
  for await (const chunk of bytes.chunks()) {
    if (!decoder.push(chunk)) break;
  }
  return decoder.finish();
}

async function* framesOf(input: AsyncIterable<Uint8Array>): AsyncGenerator<Frame> {
  const reader = createFrameReader();
  for await (const chunk of input) yield* reader.push(chunk);
}

const text = (frame: Frame): string => new TextDecoder().decode(frame.payload);

if (import.meta.main) {
  // The wrappers of the sandbox may have been quicker than the daemon's own call. A box that runs at a lower priority may not raise it.
  if (getPriority() < niceness) setPriority(niceness);
  await new InspectorProcess(process.stdin).run();
  process.exit(0);
}
