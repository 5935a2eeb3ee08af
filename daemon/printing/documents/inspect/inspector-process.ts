// Manages one inspector process: starts it in the sandbox, feeds it one document at a time, validates its
// results, and kills it on timeout.

import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { type DocumentFacts, type DocumentFormat, officeFormats } from "#domain/jobs/document.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { packagesFolder, productFolder } from "#runtime/installation.ts";
import { freeBuffer } from "#runtime/memory.ts";
import {
  killGroup,
  maxNestedCpuSeconds,
  ownNode,
  startConfined,
  wasKilledForMemory,
} from "#runtime/sandbox.ts";
import { usualPaper } from "#words/place-usage.ts";
import { fontFolders } from "../convert/text/system-fonts.ts";
import {
  createFrameReader,
  encodeBytesFrames,
  encodeFrameHeader,
  encodeJsonFrame,
  type Frame,
  frameKinds,
} from "./frames.ts";
import { tmpfsDirectory } from "./held-document.ts";
import { type InspectSettings, maxTimeouts } from "./inspection-limits.ts";
import type { InspectionRequest, InspectorSetup } from "./inspector-child.ts";
import { parseInspectorResult } from "./result-validation.ts";

/** A request, with its document and the functions that receive what the inspector sends back. */
export interface InspectionTask extends InspectionRequest {
  readonly open: () => AsyncIterable<Uint8Array>;
  /** Receives what `picture`, `shrink` or `firstPage` asks for. */
  readonly takePicture?: ((picture: Uint8Array) => void) | undefined;
  /** Called at the start of each attempt. The function it returns receives the pieces of the converted PDF. */
  readonly beginPdf?: () => (piece: Uint8Array) => void;
  /** Gets an empty piece after each side, and may return a promise for which the inspector then waits. */
  readonly takeSides?: (piece: Uint8Array) => Promise<void> | undefined;
}

/** Thrown when an inspector exits or is killed before it sends a result. */
export class InspectorLost extends Error {
  readonly lackedMemory: boolean;
  /** The timeout that it exceeded, if that is why it was killed. */
  readonly exceededMs: number | undefined;
  constructor(lackedMemory: boolean, exceededMs?: number) {
    super("inspector ended amid a document");
    this.exceededMs = exceededMs;
    this.lackedMemory = lackedMemory;
  }
}

/**
 * Limit of PDFium's WebAssembly memory, in units of 64 KiB (WebAssembly pages). For comparison, rendering a
 * document page of 8 million pixels takes 32 MB, and an A4 CMYK image at 600 dpi takes 140 MB.
 */
const wasmPages = 12_288;

/**
 * Limit of the JavaScript heap: enough for the page tree and cross-references of the largest document
 * accepted.
 */
const heapMegabytes = 256;

/**
 * Limit of the data segment: the WebAssembly memory, the JavaScript heap, and what Node reserves without
 * using (measured: it needs 800 MB to start).
 */
const dataBytes = 2048 * 1024 * 1024;

/**
 * The CPU time limit over an inspector process's whole life, enough for a day's documents. A document that
 * sends the inspector into an endless loop hits the wall-clock timeout long before.
 */
const cpuSeconds = maxNestedCpuSeconds;

const openFiles = 256;

/** A busy box can take a minute to start LibreOffice, or to unpack a scan of A3 at 600 dpi. */
const slowFormats: readonly DocumentFormat[] = [...officeFormats, "image/tiff"];
const slowTimeoutFactor = 3;

/**
 * An inspector that has grown beyond this is replaced after its current document, because WebAssembly never
 * returns memory.
 */
const maxResidentBytes = 300 * 1024 * 1024;

/** An inspector is also replaced after this many documents, so that an engine's leaks stay small. */
const maxDocuments = 2_000;

const program = fileURLToPath(new URL("./inspector-child.ts", import.meta.url));
const packages = join(packagesFolder, "node_modules");

/** Starts an inspector process in the sandbox, with limits on memory, processor time and files. */
const startProcess = ({ settings, makers }: InspectorSetup): ChildProcess =>
  startConfined(makers.sandbox, ownNode, [...nodeFlags, program], {
    limits: { dataBytes, cpuSeconds, fileBytes: settings.maxBytes * 2, openFiles },
    stdio: ["pipe", "ignore", "ignore", "pipe"],
    // Room for a document, its converted PDF, and the converter's temporary files.
    scratchBytes: settings.maxBytes * 2,
    sees: [ownNode, join(productFolder, "daemon"), packages, join(productFolder, "package.json")],
  });

/**
 * Node's permissions for an inspector: read its own code and the fonts, write to tmpfs, start programs, and
 * load sharp.
 */
const nodeFlags = [
  "--permission",
  `--allow-fs-read=${productFolder}/`,
  `--allow-fs-read=${packages}/`,
  `--allow-fs-read=${tmpfsDirectory}`,
  `--allow-fs-write=${tmpfsDirectory}`,
  ...fontFolders.map((folder) => `--allow-fs-read=${folder}`),
  "--allow-child-process",
  "--allow-addons",
  "--no-warnings",
  `--max-old-space-size=${heapMegabytes}`,
  `--wasm-max-mem-pages=${wasmPages}`,
];

export class Inspector {
  /** Resolves when the process has exited. */
  readonly gone: Promise<void>;
  readonly #child: ChildProcess;
  readonly #input: Writable;
  readonly #output: Readable | null;
  readonly #settings: InspectSettings;
  readonly #clock: Clock;
  #onFrame: ((frame: Frame) => void) | undefined;
  #onLost: (() => void) | undefined;
  #documents = 0;
  #fit = true;

  constructor(setup: InspectorSetup, clock: Clock) {
    const child = startProcess(setup);
    this.#child = child;
    this.#clock = clock;
    this.#settings = setup.settings;
    this.#input = child.stdin as Writable;
    // A pipe breaks when the process is exiting. Killing it then would hide why it ended.
    const retire = (): void => void (this.#fit = false);
    this.#input.on("error", retire);
    this.gone = new Promise((resolve) => {
      const end = (): void => {
        this.#fit = false;
        this.#onLost?.();
        resolve();
      };
      child.once("exit", end);
      child.once("error", end);
    });
    const reader = createFrameReader();
    this.#output = child.stdio[3] as Readable | null;
    this.#output?.on("error", retire);
    this.#output?.on("data", (chunk: Uint8Array) => {
      try {
        for (const frame of reader.push(chunk)) this.#onFrame?.(frame);
        freeBuffer(chunk);
      } catch {
        this.kill();
      }
    });
    this.#input.write(encodeJsonFrame(frameKinds.hello, setup));
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** True while the inspector can be given another document. */
  get fit(): boolean {
    return this.#fit;
  }

  kill(): void {
    this.#fit = false;
    killGroup(this.#child);
  }

  /**
   * Inspects one document. Rejects with InspectorLost if the process dies, with the source's error if the
   * source fails, or with the signal's reason.
   */
  async inspect(task: InspectionTask, signal: AbortSignal): Promise<DocumentFacts | Refusal> {
    signal.throwIfAborted();
    const { takePicture, takeSides } = task;
    const takePdf = task.beginPdf?.();
    const resultReceived = Promise.withResolvers<void>();
    const stop = (): void => this.kill();
    const timeoutMs = this.#settings.timeoutMs * (slowFormats.includes(task.format) ? slowTimeoutFactor : 1);
    let exceededMs: number | undefined;
    const expire = (): void => {
      exceededMs = timeoutMs;
      stop();
    };
    let cancelTimeout = this.#clock.after(timeoutMs, expire);
    let timeouts = 1;
    const renewTimeout = (): void => {
      cancelTimeout();
      if (this.#onFrame) cancelTimeout = this.#clock.after(timeoutMs, expire);
    };
    signal.addEventListener("abort", stop, { once: true });
    const result = new Promise<DocumentFacts | Refusal>((resolve, reject) => {
      this.#onLost = (): void => reject(new InspectorLost(wasKilledForMemory(this.#child), exceededMs));
      this.#onFrame = (frame): void => {
        if (takeSides && (frame.kind === frameKinds.bytes || frame.kind === frameKinds.side)) {
          cancelTimeout(); // the time for which the printer takes nothing does not count
          this.#waitFor(takeSides(frame.payload), renewTimeout);
        } else if (frame.kind === frameKinds.progress) {
          if (++timeouts <= maxTimeouts) renewTimeout();
        } else if (frame.kind === frameKinds.bytes && takePdf) takePdf(frame.payload);
        else if (frame.kind === frameKinds.picture && takePicture) takePicture(frame.payload);
        else if (frame.kind === frameKinds.answer) {
          resultReceived.resolve();
          const found = this.#acceptResult(frame);
          if (found) resolve(found);
          else this.kill();
        } else this.kill();
      };
    });
    // avoid an unhandled rejection, since `result` is not awaited until the document has been sent
    result.catch(() => {});
    if (!this.#fit) this.#onLost?.();
    try {
      await this.#send(task, resultReceived.promise);
      return await result;
    } catch (error) {
      signal.throwIfAborted();
      throw error;
    } finally {
      cancelTimeout();
      signal.removeEventListener("abort", stop);
      this.#onFrame = undefined;
      this.#onLost = undefined;
      this.#output?.resume();
    }
  }

  /** Stops reading from the inspector until `room` resolves, which blocks the inspector too. */
  #waitFor(room: Promise<void> | undefined, then: () => void): void {
    if (!room) return then();
    const onFrame = this.#onFrame;
    this.#output?.pause();
    void room.then(() => {
      if (onFrame !== this.#onFrame) return;
      this.#output?.resume();
      then();
    });
  }

  #acceptResult(frame: Frame): DocumentFacts | Refusal | undefined {
    const result = parseInspectorResult(frame.payload, this.#settings.maxPages);
    if (result === undefined) return undefined;
    this.#documents += 1;
    if (result.spent || result.resident > maxResidentBytes || this.#documents >= maxDocuments)
      this.#fit = false;
    return result.found;
  }

  /**
   * Streams the document to the inspector until the document ends, the result arrives or the process exits.
   * In the last two cases it returns without waiting for a source that has stalled.
   */
  async #send(task: InspectionTask, resultReceived: Promise<void>): Promise<void> {
    const source = task.open()[Symbol.asyncIterator]();
    // JSON leaves out the task's functions.
    this.#input.write(encodeJsonFrame(frameKinds.begin, { ...task, paper: usualPaper() }));
    // A race of each piece with one lasting promise would keep all pieces in memory until that settles.
    let isStopped = false;
    let wake: ((nothing: undefined) => void) | undefined;
    void Promise.race([resultReceived, this.gone]).then(() => {
      isStopped = true;
      wake?.(undefined);
    });
    const unlessStopped = <T>(step: Promise<T>): Promise<T | undefined> =>
      new Promise((resolve, reject) => {
        wake = resolve;
        step.then(resolve, reject);
        if (isStopped) resolve(undefined);
      });
    try {
      for (;;) {
        const next = await unlessStopped(source.next());
        if (!next || next.done) break;
        this.#input.cork();
        for (const part of encodeBytesFrames(next.value)) this.#input.write(part);
        const hasRoom = !this.#input.writableNeedDrain;
        this.#input.uncork();
        if (!hasRoom) await unlessStopped(new Promise((resolve) => this.#input.once("drain", resolve)));
      }
    } catch (error) {
      this.kill(); // reading the document failed, so the inspector process would wait for its end forever
      throw error;
    } finally {
      // not awaited, because a stalled document stream might never answer
      void Promise.resolve(source.return?.()).catch(() => {});
    }
    if (this.#fit) this.#input.write(encodeFrameHeader(frameKinds.end, 0));
  }
}
