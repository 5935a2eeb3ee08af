// Inspects documents asynchronously. The result is a document's facts, such as its pages' sizes and colour,
// or a refusal. A small pool of inspector processes takes documents from a bounded queue. The queue pauses
// while clients are uploading documents. A malicious document can affect only the process that inspects it.

import { availableParallelism } from "node:os";
import { Readable } from "node:stream";
import type { DocumentFacts, DocumentFormat } from "#domain/jobs/document.ts";
import type { DriverCommand } from "#domain/printers/queue-driver.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault, isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import { createMemoryFault, memoryQueue } from "#runtime/memory-queue.ts";
import { findSandbox, type Sandbox } from "#runtime/sandbox.ts";
import type { OfficePlace } from "../convert/converter-interface.ts";
import { findPdfConverters, type PdfConverters } from "../convert/pdf-converters.ts";
import type { Pixels, ShrinkOrder } from "../convert/pictures/decode-picture.ts";
import type { PreviewOrder, SidesOrder } from "../convert/sides/write-sides.ts";
import { createDocumentQueue } from "../document-queue.ts";
import { estimateInspection, estimatePixels, growsInspector, isLongOfficeWork } from "../memory-needs.ts";
import { HeldDocument, tmpfsDirectory } from "./held-document.ts";
import { type InspectSettings, inspectDefaults } from "./inspection-limits.ts";
import { type InspectionTask, Inspector, InspectorLost } from "./inspector-process.ts";

export interface InspectionOptions {
  readonly clock: Clock;
  readonly log: Pick<Log, "warn">;
  readonly settings?: Partial<InspectSettings>;
  /** The sandbox to use; by default, the one found on this machine. */
  readonly sandbox?: Sandbox;
  readonly place?: () => OfficePlace;
}

export interface Inspection {
  /**
   * Inspects a document. `open` may be called several times. `onFirstPage` receives a PNG thumbnail of page 1 if it
   * can be rendered. Throws Fault overloaded if the queue is full, the signal's reason, or any error of the
   * stream. `commands` are those of the driver that the document's queue is tied to. `onPdf` may read the PDF that
   * the document was converted to, until it resolves. `title` fills the fields that show the file's name.
   */
  inspect(
    format: DocumentFormat,
    open: () => AsyncIterable<Uint8Array>,
    size: number,
    signal?: AbortSignal,
    onFirstPage?: (png: Uint8Array) => void,
    commands?: readonly DriverCommand[],
    onPdf?: (pdf: HeldDocument) => Promise<void>,
    title?: string,
  ): Promise<DocumentFacts | Refusal>;
  /**
   * Converts a document to a PDF for printing, and inspects that. The caller must close the PDF. This does not
   * queue behind other inspections, because a user is waiting at the printer.
   */
  toPdf(
    format: DocumentFormat,
    open: () => AsyncIterable<Uint8Array>,
    size: number,
    signal?: AbortSignal,
    title?: string,
  ): Promise<ConvertedPdf | Refusal>;
  /**
   * Writes the printed sides of a PDF to `take`, which is described at `InspectionTask`. The caller has a turn in the
   * memory queue. Throws Fault out-of-memory, the signal's reason, or any error of the stream.
   */
  writeSides(
    open: () => AsyncIterable<Uint8Array>,
    order: SidesOrder,
    take: NonNullable<InspectionTask["takeSides"]>,
    signal: AbortSignal,
  ): Promise<Refusal | undefined>;
  /** Decrypts a password-protected PDF. The caller closes the result. */
  unlock(
    open: () => AsyncIterable<Uint8Array>,
    size: number,
    password: string,
  ): Promise<ConvertedPdf | Refusal>;
  /** Formats that this machine can inspect. */
  formats(): Promise<readonly DocumentFormat[]>;
  /**
   * Renders one printed side of a PDF (numbered from 1) as PNG; undefined if it cannot be rendered. Without `order`,
   * each page is a side. Throws as `inspect` does.
   */
  picture(
    open: () => AsyncIterable<Uint8Array>,
    size: number,
    side: number,
    order?: PreviewOrder,
  ): Promise<Uint8Array | undefined>;
  /** Decodes a PNG onto white, scaled down to fit a frame. Throws as `inspect` does. */
  shrink(png: Uint8Array, order: ShrinkOrder): Promise<Pixels | Refusal>;
  /** Pauses inspections, for example during an upload, until the returned function is called. */
  pause(): () => void;
  idle(): Promise<void>;
  /**
   * Kills the inspector processes at once. Queued and running inspections fail with the Fault overloaded.
   * Their documents are inspected after the box next starts.
   */
  close(): Promise<void>;
  /** Process ids, for status pages and tests. */
  inspectors(): readonly number[];
}

export interface ConvertedPdf {
  readonly facts: DocumentFacts;
  readonly pdf: HeldDocument;
}

/** Formats that can be inspected without any external program. */
const builtInFormats: readonly DocumentFormat[] = [
  "application/pdf",
  "application/PCLm",
  "image/jpeg",
  "image/pwg-raster",
  "image/urf",
];

/** If an inspector dies, the document gets one more attempt. */
const maxAttempts = 2;

/** Creates the inspection service, with its queues and its pool of inspectors. */
export function createInspection(options: InspectionOptions): Inspection {
  const { clock, log } = options;
  const settings: InspectSettings = { ...inspectDefaults, ...options.settings };
  const queue = createDocumentQueue({
    name: "inspection",
    urgency: "screen",
    clock,
    maxRunning: settings.inspectors,
    maxRunningLarge: settings.inspectors === 1 ? 1 : Math.max(settings.inspectors, availableParallelism()),
    maxWaiting: settings.maxWaiting,
    maxPauseMs: settings.maxPauseMs,
  });
  const printingQueue = createDocumentQueue({
    name: "documents for printers",
    urgency: "printer",
    clock,
    maxRunning: 1,
    maxRunningLarge: 1,
    maxWaiting: settings.maxWaiting,
    maxPauseMs: 0,
  });
  const allInspectors = new Set<Inspector>();
  const idleInspectors: { inspector: Inspector; cancel: () => void }[] = [];
  let converters: Promise<PdfConverters> | undefined;
  let closing = false;

  const findConverters = async (): Promise<PdfConverters> =>
    findPdfConverters(options.sandbox ?? (await findSandbox()));
  const getConverters = (): Promise<PdfConverters> => (converters ??= findConverters());

  const acquireInspector = async ({ isLong }: SizedTask): Promise<Inspector> => {
    // Starting an inspector takes longer than inspecting a letter, so long tasks leave one idle for short ones.
    const spared = isLong && !memoryQueue.isTight ? 1 : 0;
    const takeIdle = () => (idleInspectors.length > spared ? idleInspectors.pop() : undefined);
    for (let idleEntry = takeIdle(); idleEntry !== undefined; idleEntry = takeIdle()) {
      idleEntry.cancel();
      if (idleEntry.inspector.fit) return idleEntry.inspector;
    }
    const makers = await getConverters();
    if (closing) throw new Fault("overloaded", "inspection is closed", { retry: "later" });
    const inspector = new Inspector({ settings, makers }, clock);
    allInspectors.add(inspector);
    void inspector.gone.then(() => allInspectors.delete(inspector));
    return inspector;
  };

  const releaseInspector = async (inspector: Inspector, task: SizedTask): Promise<void> => {
    const isSurplus = memoryQueue.isTight && (idleInspectors.length > 0 || growsInspector(task));
    if (!inspector.fit || isSurplus) {
      inspector.kill();
      return inspector.gone;
    }
    const cancel = clock.after(settings.idleMs, () => {
      idleInspectors.splice(
        idleInspectors.findIndex((idleEntry) => idleEntry.inspector === inspector),
        1,
      );
      inspector.kill();
    });
    idleInspectors.push({ inspector, cancel });
  };

  const inspect = async (task: SizedTask, signal: AbortSignal) => {
    let failure: Refusal = refuse("document-unreadable");
    for (let attempt = 1; attempt <= maxAttempts; attempt++) {
      const inspector = await acquireInspector(task);
      try {
        const found = await inspector.inspect({ ...task, place: options.place?.() }, signal);
        if (isRefusal(found) && found.refused === "document-out-of-memory") throw new InspectorLost(true);
        return isRefusal(found) && found.refused === "document-unreadable" ? failure : found;
      } catch (error) {
        if (closing) throw new Fault("overloaded", "inspection is closed", { retry: "later", cause: error });
        if (!(error instanceof InspectorLost)) throw error;
        log.warn("inspector lost amid a document", {
          format: task.format,
          attempt,
          inspector: inspector.pid,
          lackedMemory: error.lackedMemory,
        });
        if (error.lackedMemory) throw createMemoryFault("an inspector or its program was killed");
        if (error.exceededMs)
          failure = refuse("document-too-large", { seconds: Math.ceil(error.exceededMs / 1000) });
        if (task.picture || task.sides) break;
      } finally {
        await releaseInspector(inspector, task);
      }
    }
    return failure;
  };

  const refuseForMemory = (error: unknown): Refusal => {
    if (!isFault(error, "out-of-memory")) throw error;
    log.warn("memory ran out twice for a document", { error });
    return refuse("document-out-of-memory");
  };

  const convert = async (task: SizedTask, signal: AbortSignal) => {
    let converted: HeldDocument | undefined;
    const beginPdf = () => {
      converted?.close(); // close the partial PDF of an earlier attempt, whose inspector process died
      const document = new HeldDocument(tmpfsDirectory);
      converted = document;
      return (piece: Uint8Array): void => {
        if (document.length + piece.length > settings.maxBytes) throw new RangeError("a PDF without end");
        document.append(piece);
      };
    };
    try {
      const facts = await inspect({ ...task, pdf: true, beginPdf }, signal);
      if (!isRefusal(facts) && converted) return { facts, pdf: converted };
      converted?.close();
      return isRefusal(facts) ? facts : refuse("document-unreadable");
    } catch (error) {
      converted?.close();
      throw error;
    }
  };

  const convertForPrinter = async (request: InspectionTask, size: number, signal?: AbortSignal) => {
    if (size > settings.maxBytes) return refuse("document-too-large", { limit: settings.maxBytes });
    const task = { ...request, ...(await sizeTask(request.format, request.open, size)) };
    return printingQueue.run({ bytes: task.bytes, signal }, (turn) => convert(task, turn));
  };

  return {
    async picture(open, size, side, order) {
      if (size > settings.maxBytes) return undefined;
      let png: Uint8Array | undefined;
      const takePicture = (image: Uint8Array): void => void (png = image);
      const task = {
        ...(await sizeTask("application/pdf", open, size)),
        picture: { side, order },
        takePicture,
      };
      await queue.run(task, (turn) => inspect(task, turn)).catch(refuseForMemory);
      return png;
    },
    async shrink(png, order) {
      let answer = Buffer.alloc(2);
      const takePicture = (pixels: Uint8Array): void => void (answer = Buffer.from(pixels));
      const task = {
        ...(await sizeTask("image/png", () => Readable.from([png]), png.length)),
        shrink: order,
        takePicture,
      };
      const found = await queue.run(task, (turn) => inspect(task, turn)).catch(refuseForMemory);
      if (isRefusal(found)) return found;
      const [width, rgb] = [answer.readUInt16BE(0), answer.subarray(2)];
      return { width, height: rgb.length / 3 / width, rgb };
    },
    async inspect(format, open, size, signal, takePicture, commands, onPdf, title) {
      const heldBytes = isHeldWhole(format) ? size : 0;
      if (heldBytes > settings.maxBytes) return refuse("document-too-large", { limit: settings.maxBytes });
      const isLong = await isLongOfficeWork(format, open, size);
      const task = {
        ...(await sizeTask(format, open, heldBytes)),
        firstPage: takePicture !== undefined,
        takePicture,
        commands,
        title,
        isLong,
      };
      const work = async (turn: AbortSignal) => {
        if (!onPdf) return inspect(task, turn);
        const converted = await convert(task, turn);
        if (isRefusal(converted)) return converted;
        await onPdf(converted.pdf).finally(() => converted.pdf.close());
        return converted.facts;
      };
      return queue.run({ bytes: task.bytes, isLong, signal }, work).catch(refuseForMemory);
    },
    toPdf: (format, open, size, signal, title) => convertForPrinter({ format, open, title }, size, signal),
    async writeSides(open, sides, takeSides, signal) {
      const found = await inspect({ format: "application/pdf", open, bytes: 0, sides, takeSides }, signal);
      return isRefusal(found) ? found : undefined;
    },
    unlock: (open, size, password) => convertForPrinter({ format: "application/pdf", open, password }, size),
    formats: async () => [
      ...new Set([...builtInFormats, ...(Object.keys((await getConverters()).found) as DocumentFormat[])]),
    ],
    pause: queue.pause,
    idle: queue.idle,
    async close() {
      closing = true;
      const closed = Promise.all([queue.close(), printingQueue.close()]);
      for (const { cancel } of idleInspectors.splice(0)) cancel();
      for (const inspector of allInspectors) inspector.kill();
      await closed;
      const ending = [...allInspectors];
      for (const inspector of ending) inspector.kill();
      await Promise.all(ending.map(({ gone }) => gone));
    },
    inspectors: () => [...allInspectors].flatMap(({ pid }) => (pid === undefined ? [] : [pid])),
  };
}

/** A task with the memory that it is expected to need. */
type SizedTask = InspectionTask & { readonly bytes: number; readonly isLong?: boolean };

const sizeTask = async (
  format: DocumentFormat,
  open: InspectionTask["open"],
  heldBytes: number,
): Promise<SizedTask> => ({
  format,
  open,
  bytes: estimateInspection(format, heldBytes) + (await estimatePixels(format, open)),
});

/**
 * The formats (rasters and PCL) that are inspected as their bytes arrive, without holding the whole document
 * in memory.
 */
const streamedFormats: readonly DocumentFormat[] = [
  "application/vnd.hp-PCL",
  "application/vnd.hp-PCLXL",
  "image/pwg-raster",
  "image/urf",
];
const isHeldWhole = (format: DocumentFormat): boolean => !streamedFormats.includes(format);

/**
 * How long inspections stay paused after an upload. A client that sends documents back to back leaves short
 * gaps between them. Starting an inspection in each gap would slow all of that client's uploads.
 */
const gapMs = 200;

/**
 * Pauses inspections while a document arrives. The returned function ends the pause after a short delay, in
 * case another document follows.
 */
export function pauseForUpload(inspection: Pick<Inspection, "pause">, clock: Clock): () => void {
  const resume = inspection.pause();
  return () => void clock.after(gapMs, resume);
}
