// Runs one inspector process: starts it confined, feeds it one document at a time, checks all its answers, and kills it when it takes too
// long.
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import type { Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { defined } from "../../../domain/defined.ts";
import { type DocumentFacts, type DocumentFormat, officeFormats } from "../../../domain/document.ts";
import type { Refusal } from "../../../domain/refusal.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { fontFolders } from "../convert/system-fonts.ts";
import type { PdfMakers } from "../convert/pdf-makers.ts";
import { packagesFolder, productFolder } from "../../../runtime/installation.ts";
import { killGroup, ownNode, type Sandbox, startConfined } from "../../../runtime/sandbox.ts";
import { parseAnswer } from "./answer.ts";
import { createFrameReader, type Frame, frameHeader, jsonFrame, kinds } from "./frames.ts";
import { memoryFiles } from "./held-document.ts";
import type { InspectionRequest, InspectorSetup } from "./inspector-child.ts";
import type { PdfEngineName } from "./pdf-engine.ts";
import type { InspectSettings } from "./settings.ts";

export interface Task {
  readonly format: DocumentFormat;
  readonly open: () => AsyncIterable<Uint8Array>;
  readonly avoid: PdfEngineName | undefined;
  /** Draws this page, from 1, and hands it over as PNG, if it can; what `look` then answers means nothing. */
  readonly picture?: { readonly page: number; readonly take: (png: Uint8Array) => void };
  /** Takes a small picture of the first page, as PNG, before what is found; it may not come. */
  readonly firstPage?: ((png: Uint8Array) => void) | undefined;
  /** Called when a try begins; takes the pieces of the PDF that is made of the document. */
  readonly pdf?: () => (piece: Uint8Array) => void;
  readonly password?: string;
}

export interface Inspector {
  readonly pid: number | undefined;
  /** Ready for another document. */
  readonly fit: boolean;
  /** Rejects with InspectorLost when the process is gone, with the source's own error when the source fails, with the signal's reason. */
  inspect(task: Task, signal: AbortSignal | undefined): Promise<DocumentFacts | Refusal>;
  kill(): void;
  /** Resolves when the process is gone. */
  readonly gone: Promise<void>;
}

/** An inspector ended or was killed before it answered. */
export class InspectorLost extends Error {
  /** The engine that was at work. */
  readonly trying: PdfEngineName | undefined;
  constructor(reason: string, trying: PdfEngineName | undefined) {
    super(reason);
    this.trying = trying;
  }
}

export interface InspectorParts {
  readonly clock: Clock;
  readonly sandbox: Sandbox;
  readonly settings: InspectSettings;
  /** Full path of pdftoppm, if installed. */
  readonly pdftoppm: string | undefined;
  readonly makers: PdfMakers;
}

/** PDFium's own memory: a page of 8 million pixels is 32 MB, an image of A4 at 600 dpi in CMYK 140 MB. In pages of 64 KiB. */
const wasmPages = 6144;

/** JavaScript's memory: page trees and cross-references of the largest document we take. */
const heapMegabytes = 256;

/** Both of the above, and what Node sets aside without using it (measured: it starts from 800 MB on). */
const dataBytes = 1536 * 1024 * 1024;

/** A day's documents; one that loops is ended by the clock long before. */
const cpuSeconds = 3_600;

const openFiles = 256;

/** Office documents may take so many times as long: a busy box starts LibreOffice in a minute. */
const officePatience = 3;

/** An inspector that has grown beyond this is replaced after its document: WebAssembly gives no memory back. */
const mostResidentBytes = 300 * 1024 * 1024;

/** And after so many documents in any case: leaks of an engine stay small. */
const mostDocuments = 2_000;

const program = fileURLToPath(new URL("./inspector-child.ts", import.meta.url));
const packages = join(packagesFolder, "node_modules");

/** Starts an inspector in the sandbox, with limits on memory, processor time and files. */
export function startInspector(parts: InspectorParts): Inspector {
  const { settings, sandbox, pdftoppm, makers } = parts;
  const child = startConfined(sandbox, ownNode, [...nodeFlags, program], {
    limits: { dataBytes, cpuSeconds, fileBytes: settings.mostBytes * 2, openFiles },
    stdio: ["pipe", "ignore", "ignore", "pipe"],
    // A document, the PDF that is made of it, and what its maker writes on the way.
    scratchBytes: settings.mostBytes * 2,
    sees: [ownNode, join(productFolder, "daemon"), packages, join(productFolder, "package.json")],
  });
  const hello: InspectorSetup = { settings, makers, ...(pdftoppm ? { poppler: { pdftoppm, sandbox } } : {}) };
  return new RunningInspector(child, hello, parts.clock);
}

/** Node's permissions: its own code and fonts to read, memory files to write, and programs to start. */
const nodeFlags = [
  "--permission",
  `--allow-fs-read=${productFolder}/`,
  `--allow-fs-read=${packages}/`,
  `--allow-fs-read=${memoryFiles}`,
  `--allow-fs-write=${memoryFiles}`,
  ...fontFolders.map((folder) => `--allow-fs-read=${folder}`),
  "--allow-child-process",
  "--no-warnings",
  `--max-old-space-size=${heapMegabytes}`,
  `--wasm-max-mem-pages=${wasmPages}`,
];

class RunningInspector implements Inspector {
  readonly gone: Promise<void>;
  readonly #child: ChildProcess;
  readonly #input: Writable;
  readonly #timeoutMs: number;
  readonly #mostPages: number;
  readonly #clock: Clock;
  #hear: ((frame: Frame) => void) | undefined;
  #lost: ((error: Error) => void) | undefined;
  #documents = 0;
  #fit = true;

  constructor(child: ChildProcess, hello: InspectorSetup, clock: Clock) {
    this.#child = child;
    this.#clock = clock;
    this.#timeoutMs = hello.settings.timeoutMs;
    this.#mostPages = hello.settings.mostPages;
    this.#input = child.stdin as Writable;
    this.#input.on("error", () => this.kill()); // EPIPE: it is gone or going
    this.gone = new Promise((resolve) => {
      const end = (): void => {
        this.#fit = false;
        this.#lost?.(new Error("ended"));
        resolve();
      };
      child.once("exit", end);
      child.once("error", end);
    });
    const reader = createFrameReader();
    const output = child.stdio[3] as NodeJS.ReadableStream | null;
    output?.on("error", () => this.kill());
    output?.on("data", (chunk: Uint8Array) => {
      try {
        for (const frame of reader.push(chunk)) this.#hear?.(frame);
      } catch {
        this.kill();
      }
    });
    this.#input.write(jsonFrame(kinds.hello, hello));
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get fit(): boolean {
    return this.#fit;
  }

  kill(): void {
    this.#fit = false;
    killGroup(this.#child);
  }

  async inspect(task: Task, signal: AbortSignal | undefined): Promise<DocumentFacts | Refusal> {
    let trying: PdfEngineName | undefined;
    const takePdf = task.pdf?.();
    const takePicture = task.picture?.take ?? task.firstPage;
    const answered = Promise.withResolvers<void>();
    const stop = (): void => this.kill();
    const cancelTimeout = this.#clock.after(
      this.#timeoutMs * (officeFormats.some((each) => each === task.format) ? officePatience : 1),
      stop,
    );
    signal?.addEventListener("abort", stop, { once: true });
    const answer = new Promise<DocumentFacts | Refusal>((resolve, reject) => {
      this.#lost = (): void => reject(new InspectorLost("inspector ended amid a document", trying));
      this.#hear = (frame): void => {
        if (frame.kind === kinds.trying) trying = engineName(frame);
        else if (frame.kind === kinds.bytes && takePdf) takePdf(frame.payload);
        else if (frame.kind === kinds.picture && takePicture) takePicture(frame.payload.slice());
        else if (frame.kind === kinds.answer) {
          answered.resolve();
          const found = this.#answer(frame);
          if (found) resolve(found);
          else this.kill();
        } else this.kill();
      };
    });
    answer.catch(() => {}); // not awaited yet while the bytes are still being sent
    if (!this.#fit) this.#lost?.(new Error("ended"));
    try {
      await this.#send(task, answered.promise);
      return await answer;
    } catch (error) {
      signal?.throwIfAborted();
      throw error;
    } finally {
      cancelTimeout();
      signal?.removeEventListener("abort", stop);
      this.#hear = undefined;
      this.#lost = undefined;
    }
  }

  #answer(frame: Frame): DocumentFacts | Refusal | undefined {
    const answer = parseAnswer(frame.payload, this.#mostPages);
    if (answer === undefined) return undefined;
    this.#documents += 1;
    if (answer.spent || answer.resident > mostResidentBytes || this.#documents >= mostDocuments)
      this.#fit = false;
    return answer.found;
  }

  /** Sends the bytes as they come, until they end, an answer is there, or the process is gone: a source that stalls is not waited for. */
  async #send(task: Task, enough: Promise<void>): Promise<void> {
    const source = task.open()[Symbol.asyncIterator]();
    const { format, avoid, picture, firstPage, pdf, password } = task;
    const begin: InspectionRequest = {
      format,
      ...(avoid ? { avoid } : {}),
      ...(picture ? { picture: picture.page } : {}),
      ...(firstPage ? { firstPage: true } : {}),
      ...(pdf ? { pdf: true } : {}),
      ...defined({ password }),
    };
    this.#input.write(jsonFrame(kinds.begin, begin));
    const over = Promise.race([enough, this.gone]).then(
      (): IteratorResult<Uint8Array> => ({ done: true, value: undefined }),
    );
    try {
      for (;;) {
        const { done, value } = await Promise.race([source.next(), over]);
        if (done) break;
        this.#input.cork();
        this.#input.write(frameHeader(kinds.bytes, value.length));
        const room = this.#input.write(value);
        this.#input.uncork();
        if (!room) await Promise.race([new Promise((resolve) => this.#input.once("drain", resolve)), over]);
      }
    } catch (error) {
      this.kill(); // the source failed: for the inspector this document has no end
      throw error;
    } finally {
      void Promise.resolve(source.return?.()).catch(() => {}); // a stalled source may never answer
    }
    if (this.#fit) this.#input.write(frameHeader(kinds.end, 0));
  }
}

function engineName(frame: Frame): PdfEngineName | undefined {
  const name = new TextDecoder().decode(frame.payload);
  return name === '"poppler"' ? "poppler" : name === '"pdfium"' ? "pdfium" : undefined;
}
