// Inspects documents: bytes in, facts or a refusal out, later. A small pool of inspector processes behind a bounded queue, which gives way
// while documents arrive; nothing a document does reaches further than its inspector.
import { type DocumentFacts, type DocumentFormat, officeFormats } from "../../../domain/document.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { createBoundedQueue } from "../../../runtime/bounded-queue.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { Log } from "../../../runtime/log.ts";
import { findProgram, findSandbox, type Sandbox } from "../../../runtime/sandbox.ts";
import { findPdfMakers, type PdfMakers } from "../convert/pdf-makers.ts";
import { emptyDocument, type HeldDocument, memoryFiles } from "./held-document.ts";
import { type Inspector, InspectorLost, startInspector, type Task } from "./inspector-process.ts";
import type { PdfEngineName } from "./pdf-engine.ts";
import { type InspectSettings, inspectDefaults } from "./settings.ts";

export interface InspectionParts {
  readonly clock: Clock;
  readonly log: Pick<Log, "warn">;
  readonly settings?: Partial<InspectSettings>;
  /** Default: what this machine offers. */
  readonly sandbox?: Sandbox;
}

export interface Inspection {
  /** `open` may be called twice. `firstPage` gets a small picture of that, as PNG, where it can be drawn. Throws Fault overloaded when too many wait, the signal's reason, or what `open`'s stream throws. */
  inspect(
    format: DocumentFormat,
    open: () => AsyncIterable<Uint8Array>,
    size: number,
    signal?: AbortSignal,
    firstPage?: (png: Uint8Array) => void,
  ): Promise<DocumentFacts | Refusal>;
  /**
   * Converts a document for a printer that does not take its format, and inspects the result: a program (PostScript is one) may draw
   * something else than when it was priced. To be closed. It does not wait behind inspections: a user waits at the printer.
   */
  toPdf(
    format: DocumentFormat,
    open: () => AsyncIterable<Uint8Array>,
    size: number,
    signal?: AbortSignal,
  ): Promise<MadePdf | Refusal>;
  /** A PDF that opens with this password, as one that needs none. To be closed. */
  unlock(open: () => AsyncIterable<Uint8Array>, size: number, password: string): Promise<MadePdf | Refusal>;
  /** Formats that this machine can inspect. */
  formats(): Promise<readonly DocumentFormat[]>;
  /** One page of a PDF, from 1, as PNG; undefined where it cannot be drawn. Throws as `inspect` does. */
  picture(open: () => AsyncIterable<Uint8Array>, size: number, page: number): Promise<Uint8Array | undefined>;
  /** Gives way, to intake for instance, until the answer is called. */
  pause(): () => void;
  idle(): Promise<void>;
  /** Ends the inspectors at once: what waits or runs is refused as overloaded, and is looked at after the next start. */
  close(): Promise<void>;
  /** Process ids, for status pages and tests. */
  inspectors(): readonly number[];
}

export interface MadePdf {
  readonly facts: DocumentFacts;
  readonly pdf: HeldDocument;
}

/** Without anything installed. */
const always: readonly DocumentFormat[] = [
  "application/pdf",
  "application/PCLm",
  "image/jpeg",
  "image/pwg-raster",
  "image/urf",
];

/** A document whose inspector is lost gets one more, with the other engine where there is one. */
const tries = 2;

interface Machine {
  readonly sandbox: Sandbox;
  readonly pdftoppm: string | undefined;
  readonly makers: PdfMakers;
}

/** Creates the inspection service, with its queues and its pool of inspectors. */
export function createInspection(parts: InspectionParts): Inspection {
  const { clock, log } = parts;
  const settings: InspectSettings = { ...inspectDefaults, ...parts.settings };
  const queue = createBoundedQueue({
    name: "inspection",
    clock,
    mostRunning: settings.inspectors,
    mostWaiting: settings.mostWaiting,
    mostWeight: settings.mostBytesAtOnce,
    patienceMs: settings.patienceMs,
  });
  const printing = createBoundedQueue({
    name: "documents for printers",
    clock,
    mostRunning: 1,
    mostWaiting: settings.mostWaiting,
    mostWeight: settings.mostBytesAtOnce,
    patienceMs: 0,
  });
  /** Office documents take as long as a hundred others, and 300 MB: one at a time, in a queue of their own. */
  const offices = createBoundedQueue({
    name: "office documents",
    clock,
    mostRunning: 1,
    mostWaiting: settings.mostWaiting,
    patienceMs: 0,
  });
  const living = new Set<Inspector>();
  const resting: { inspector: Inspector; cancel: () => void }[] = [];
  let machine: Promise<Machine> | undefined;
  let closing = false;

  const look = async (): Promise<Machine> => {
    const [sandbox, pdftoppm] = await Promise.all([parts.sandbox ?? findSandbox(), findProgram("pdftoppm")]);
    return { sandbox, pdftoppm, makers: await findPdfMakers(sandbox) };
  };
  const known = (): Promise<Machine> => (machine ??= look());

  const take = async (): Promise<Inspector> => {
    for (let rested = resting.pop(); rested !== undefined; rested = resting.pop()) {
      rested.cancel();
      if (rested.inspector.fit) return rested.inspector;
    }
    const found = await known();
    if (closing) throw new Fault("overloaded", "inspection is closed", { retry: "later" });
    const inspector = startInspector({ clock, settings, ...found });
    living.add(inspector);
    void inspector.gone.then(() => living.delete(inspector));
    return inspector;
  };

  const rest = (inspector: Inspector): void => {
    if (!inspector.fit) {
      inspector.kill();
      return;
    }
    const cancel = clock.after(settings.idleMs, () => {
      resting.splice(
        resting.findIndex((rested) => rested.inspector === inspector),
        1,
      );
      inspector.kill();
    });
    resting.push({ inspector, cancel });
  };

  const inspect = async (task: Omit<Task, "avoid">, signal: AbortSignal | undefined) => {
    let avoid: PdfEngineName | undefined;
    for (let attempt = 1; attempt <= tries; attempt++) {
      const inspector = await take();
      try {
        return await inspector.inspect({ ...task, avoid }, signal);
      } catch (error) {
        if (closing) throw new Fault("overloaded", "inspection is closed", { retry: "later", cause: error });
        if (!(error instanceof InspectorLost)) throw error;
        avoid = error.trying;
        log.warn("inspector lost amid a document", {
          format: task.format,
          attempt,
          engine: error.trying,
          inspector: inspector.pid,
        });
      } finally {
        rest(inspector);
      }
    }
    return refuse("document-unreadable");
  };

  const draw = async (
    open: () => AsyncIterable<Uint8Array>,
    page: number,
  ): Promise<Uint8Array | undefined> => {
    let png: Uint8Array | undefined;
    const inspector = await take();
    try {
      await inspector.inspect(
        {
          format: "application/pdf",
          open,
          avoid: undefined,
          picture: { page, take: (drawn) => (png = drawn) },
        },
        undefined,
      );
      return png;
    } catch (error) {
      if (error instanceof InspectorLost && !closing) return undefined;
      throw error;
    } finally {
      rest(inspector);
    }
  };

  const make = async (task: Pick<Task, "format" | "open" | "password">, signal: AbortSignal | undefined) => {
    let made: HeldDocument | undefined;
    const pdf = () => {
      made?.close(); // of a try whose inspector was lost
      const document = emptyDocument(memoryFiles);
      made = document;
      return (piece: Uint8Array): void => {
        if (document.length + piece.length > settings.mostBytes) throw new RangeError("a PDF without end");
        document.append(piece);
      };
    };
    try {
      const facts = await inspect({ ...task, pdf }, signal);
      if (!isRefusal(facts) && made) return { facts, pdf: made };
      made?.close();
      return isRefusal(facts) ? facts : refuse("document-unreadable");
    } catch (error) {
      made?.close();
      throw error;
    }
  };

  return {
    async picture(open, size, page) {
      if (size > settings.mostBytes) return undefined;
      return queue.run(() => draw(open, page), { weight: size, signal: undefined });
    },
    async inspect(format, open, size, signal, firstPage) {
      if (isHeldWhole(format) && size > settings.mostBytes)
        return refuse("document-too-large", { bytes: size });
      return (isOffice(format) ? offices : queue).run(() => inspect({ format, open, firstPage }, signal), {
        weight: isHeldWhole(format) ? size : 0,
        signal,
      });
    },
    async toPdf(format, open, size, signal) {
      if (size > settings.mostBytes) return refuse("document-too-large", { bytes: size });
      return (isOffice(format) ? offices : printing).run(() => make({ format, open }, signal), {
        weight: size,
        signal,
      });
    },
    async unlock(open, size, password) {
      if (size > settings.mostBytes) return refuse("document-too-large", { bytes: size });
      return printing.run(() => make({ format: "application/pdf", open, password }, undefined), {
        weight: size,
        signal: undefined,
      });
    },
    formats: async () => [
      ...new Set([...always, ...(Object.keys((await known()).makers.found) as DocumentFormat[])]),
    ],
    pause: queue.pause,
    idle: queue.idle,
    async close() {
      closing = true;
      const closed = Promise.all([queue.close(), printing.close(), offices.close()]);
      for (const { cancel } of resting.splice(0)) cancel();
      for (const inspector of living) inspector.kill();
      await closed;
      const ending = [...living];
      for (const inspector of ending) inspector.kill();
      await Promise.all(ending.map(({ gone }) => gone));
    },
    inspectors: () => [...living].flatMap(({ pid }) => (pid === undefined ? [] : [pid])),
  };
}

const isOffice = (format: DocumentFormat): boolean => officeFormats.some((each) => each === format);

/** Rasters and PCL are decoded as they stream. */
const streamed: readonly DocumentFormat[] = [
  "application/vnd.hp-PCL",
  "application/vnd.hp-PCLXL",
  "image/pwg-raster",
  "image/urf",
];
const isHeldWhole = (format: DocumentFormat): boolean => !streamed.includes(format);

/** A client that sends one document after the other leaves gaps; starting to look into one in each would slow them all. */
const gapMs = 200;

/** Pauses inspections while a document arrives. The answer ends the pause a moment later, in case another one follows. */
export function giveWay(inspection: Pick<Inspection, "pause">, clock: Clock): () => void {
  const goOn = inspection.pause();
  return () => void clock.after(gapMs, goOn);
}
