// Extracts the text of a PDF and the XML that Factur-X attaches to it, with poppler in the sandbox.
import { once } from "node:events";
import { estimateInspection } from "#printing/documents/memory-needs.ts";
import type { Clock } from "#runtime/clock.ts";
import { createMemoryFault, memoryQueue } from "#runtime/memory-queue.ts";
import { readAtMost } from "#runtime/network/whole-body.ts";
import { findProgram, findSandbox, killGroup, startConfined, wasKilledForMemory } from "#runtime/sandbox.ts";
import { maxUploadBytes } from "#runtime/sheets/sheet-limits.ts";

/** Each has a sentence, `detail.invoice-NAME`. */
export type PdfProblem = "no-poppler" | "damaged" | "no-text" | "too-large";

/** A few hundred pages of text. */
const maxTextBytes = 2 * 1024 * 1024;
const limits = { addressBytes: 512 * 1024 * 1024, cpuSeconds: 20, fileBytes: 0, openFiles: 64 };
const timeoutMs = 60_000;

/** Returns the lines as they are laid out: what stands in one column has the same offset in each line. */
export async function readPdfLines(pdf: Uint8Array, clock: Clock): Promise<string[] | PdfProblem> {
  const program = await findProgram("pdftotext");
  if (program === undefined) return "no-poppler";
  const output = await runOnPdf([program, "-layout", "-enc", "UTF-8", "-", "-"], pdf, maxTextBytes, clock);
  if (typeof output === "string") return output;
  const text = output.toString();
  return /\S/.test(text) ? text.split(/[\n\f]+/) : "no-text";
}

/** Returns undefined if the PDF has no attachment under a name that Factur-X or ZUGFeRD prescribes. */
export async function readAttachedInvoice(
  pdf: Uint8Array,
  clock: Clock,
): Promise<Uint8Array | PdfProblem | undefined> {
  const program = await findProgram("pdfdetach");
  if (program === undefined) return "no-poppler";
  const list = await runOnPdf([program, "-list", "fd://0"], pdf, maxTextBytes, clock);
  if (typeof list === "string") return list;
  const place = /^(\d+): (?:factur-x|zugferd-invoice|xrechnung)\.xml$/im.exec(list.toString())?.[1];
  if (place === undefined) return undefined;
  // pdfdetach opens its output by name, which works for a pipe and not for the socket that Node gives a child.
  const script = '"$0" -save "$1" -o /dev/stdout fd://0 | cat';
  return runOnPdf([program, place], pdf, maxUploadBytes, clock, ["/bin/sh", "-c", script]);
}

async function runOnPdf(
  command: readonly string[],
  pdf: Uint8Array,
  maxBytes: number,
  clock: Clock,
  shell: readonly string[] = [],
): Promise<Buffer | PdfProblem> {
  const [program = "", ...args] = [...shell, ...command];
  const sandbox = await findSandbox();
  const bytes = estimateInspection("application/pdf", pdf.length);
  return memoryQueue.run({ bytes, urgency: "screen" }, async (signal) => {
    const child = startConfined(sandbox, program, args, {
      limits,
      stdio: ["pipe", "pipe", "ignore"],
      sees: command.slice(0, 1),
    });
    const ended = once(child, "close").catch(() => [undefined]);
    const stopTimer = clock.after(timeoutMs, () => killGroup(child));
    signal.addEventListener("abort", () => killGroup(child));
    try {
      // A program that ends before it has read everything says so by its exit code.
      child.stdin?.on("error", () => undefined).end(pdf);
      const output = await readAtMost(child.stdout!, maxBytes);
      if (!output) return "too-large";
      const [code] = await ended;
      signal.throwIfAborted();
      if (wasKilledForMemory(child)) throw createMemoryFault("poppler was killed");
      return code === 0 ? output : "damaged";
    } finally {
      stopTimer();
      killGroup(child);
    }
  });
}
