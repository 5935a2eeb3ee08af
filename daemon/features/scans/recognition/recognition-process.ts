// Starts the recognition of one scan in the sandbox, lets it go on page by page, and checks what it reports.
// The files of a split scan are joined under the same limits.
import { once } from "node:events";
import { join } from "node:path";
import type { Duplex, Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { fileURLToPath } from "node:url";
import { z } from "zod";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import { estimateScanWork } from "#printing/documents/memory-needs.ts";
import { packagesFolder, productFolder } from "#runtime/installation.ts";
import { memoryQueue } from "#runtime/memory-queue.ts";
import {
  findProgram,
  findSandbox,
  hasScratch,
  killGroup,
  ownNode,
  type Sandbox,
  scratchFolder,
  startConfined,
} from "#runtime/sandbox.ts";
import {
  maxRecognizedBytes,
  maxRecognizedPages,
  recognitionFailures,
  type TextLayerFacts,
} from "../rules/scan-recognition.ts";
import type {
  JoinTask,
  RecognitionOptions,
  RecognitionReport,
  RecognitionTask,
  RecognitionTools,
} from "./protocol.ts";

export interface RecognitionRequest {
  readonly options: RecognitionOptions;
  readonly scan: AsyncIterable<Uint8Array>;
  /** Receives the new PDF in pieces. They are worthless unless the report has facts. */
  readonly write: (piece: Uint8Array) => Promise<unknown>;
  /** The next page is read once this has resolved. */
  readonly beforePage: () => Promise<unknown>;
  readonly signal: AbortSignal;
}

/** Throws if the process dies, if the signal aborts, or if a function of the request throws. */
export type Recognizer = (request: RecognitionRequest) => Promise<RecognitionReport>;

/** Returns undefined if a program is missing, or if the sandbox has no private folder for a page's files. */
export async function findRecognizer(chosenSandbox?: Sandbox): Promise<Recognizer | undefined> {
  const [tesseract, pdftoppm, pdftotext, pdfinfo, tiff2pdf] = await Promise.all(
    ["tesseract", "pdftoppm", "pdftotext", "pdfinfo", "tiff2pdf"].map(findProgram),
  );
  const sandbox = chosenSandbox ?? (await findSandbox());
  if (!tesseract || !pdftoppm || !pdftotext || !pdfinfo || !hasScratch(sandbox)) return undefined;
  return (request) => recognize({ sandbox, tesseract, pdftoppm, pdftotext, pdfinfo, tiff2pdf }, request);
}

const program = fileURLToPath(new URL("./recognition-child.ts", import.meta.url));
const joinProgram = fileURLToPath(new URL("./join-child.ts", import.meta.url));
const packages = join(packagesFolder, "node_modules");
const nodeFlags = [
  "--permission",
  `--allow-fs-read=${productFolder}/`,
  `--allow-fs-read=${packages}/`,
  `--allow-fs-read=${scratchFolder}`,
  `--allow-fs-write=${scratchFolder}`,
  "--allow-child-process",
  "--no-warnings",
  "--max-old-space-size=256",
];
/** Node reserves 800 MB at its start. The processor time is that of Node alone, without the programs. */
const limits = {
  dataBytes: 1536 * 1024 * 1024,
  cpuSeconds: 1_800,
  fileBytes: maxRecognizedBytes,
  openFiles: 256,
};
const confinement = {
  limits,
  // Room for a TIFF, its decoded copy and its PDF.
  scratchBytes: 3 * maxRecognizedBytes,
  sees: [ownNode, join(productFolder, "daemon"), packages, join(productFolder, "package.json")],
};
/** A character for each page, and the report. */
const maxOutputLength = maxRecognizedPages + 2_000;

const pageCount = z.int().min(0).max(maxRecognizedPages);
const reportSchema = z.union([
  z.object({
    facts: z.object({
      words: z.int().min(0),
      droppedPages: pageCount,
      turnedPages: pageCount,
      pdfA: z.boolean(),
    } satisfies ShapeOf<TextLayerFacts>),
    scannedPages: pageCount,
    bytes: z.int().min(1),
  }),
  z.object({ failure: z.enum(recognitionFailures), detail: z.string() }),
]);

async function recognize(
  tools: RecognitionTools,
  { options, scan, write, beforePage, signal }: RecognitionRequest,
): Promise<RecognitionReport> {
  signal.throwIfAborted();
  const task: RecognitionTask = { ...options, tools };
  const child = startConfined(tools.sandbox, ownNode, [...nodeFlags, program, JSON.stringify(task)], {
    ...confinement,
    stdio: ["pipe", "pipe", "ignore", "pipe"],
    isBackground: true,
  });
  const documents = child.stdio[3] as Duplex;
  const stop = (): void => {
    killGroup(child);
    for (const stream of child.stdio) stream?.destroy();
  };
  signal.addEventListener("abort", stop);
  child.stdin?.on("error", stop);
  const readReport = async (): Promise<RecognitionReport> => {
    let output = "";
    for await (const text of (child.stdout as Readable).setEncoding("utf8")) {
      output += text;
      if (output.length > maxOutputLength) throw new Error("the recognition process writes too much");
      if (!output.endsWith("\n")) continue;
      await beforePage();
      child.stdin?.write("\n");
    }
    if (output.trim() === "") throw new Error("the recognition process ended without a report");
    return reportSchema.parse(JSON.parse(output));
  };
  const readPdf = async (): Promise<number> => {
    let bytes = 0;
    for await (const piece of documents) {
      await write(piece);
      bytes += piece.length;
    }
    return bytes;
  };
  const steps = [readReport(), readPdf(), pipeline(scan, documents), once(child, "exit")] as const;
  try {
    const [report, bytes] = await Promise.all(steps);
    if ("facts" in report && report.bytes !== bytes) throw new Error("only part of the new PDF arrived");
    return report;
  } finally {
    signal.removeEventListener("abort", stop);
    stop();
    await Promise.allSettled(steps);
  }
}

/** Makes one PDF of PDF, TIFF and JPEG files. Throws if one of them cannot be copied without loss. */
export function joinScanFiles(files: readonly Uint8Array[], signal: AbortSignal): Promise<Uint8Array> {
  const bytes = estimateScanWork(files.reduce((sum, { length }) => sum + length, 0));
  // The copier waits for its answer, and the time that it allows also runs while the scan is queued.
  return memoryQueue.run({ bytes, urgency: "printer", signal }, (turn) => joinInSandbox(files, turn));
}

async function joinInSandbox(files: readonly Uint8Array[], signal: AbortSignal): Promise<Uint8Array> {
  const tools = { sandbox: await findSandbox(), tiff2pdf: await findProgram("tiff2pdf") };
  const task: JoinTask = { lengths: files.map(({ length }) => length), tools };
  const child = startConfined(tools.sandbox, ownNode, [...nodeFlags, joinProgram, JSON.stringify(task)], {
    ...confinement,
    stdio: ["pipe", "pipe", "ignore"],
  });
  const readPdf = async (): Promise<Uint8Array> => {
    const pieces: Buffer[] = [];
    let bytes = 0;
    for await (const piece of child.stdout as Readable) {
      bytes += piece.length;
      if (bytes > maxRecognizedBytes) throw new Error("the joined PDF is too large");
      pieces.push(piece);
    }
    return Buffer.concat(pieces);
  };
  try {
    const [pdf, [code]] = await Promise.all([
      readPdf(),
      once(child, "exit", { signal }),
      pipeline(files, child.stdin as Writable),
    ]);
    if (code !== 0) throw new Error("the files cannot be joined");
    return pdf;
  } finally {
    killGroup(child);
  }
}
