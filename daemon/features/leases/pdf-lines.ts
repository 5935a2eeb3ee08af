// Extracts the lines of a PDF with poppler's pdftotext, which runs in the sandbox.
import { once } from "node:events";
import type { Clock } from "../../runtime/clock.ts";
import { findProgram, findSandbox, killGroup, startConfined } from "../../runtime/sandbox.ts";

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
  const child = startConfined(await findSandbox(), program, ["-layout", "-enc", "UTF-8", "-", "-"], {
    limits,
    stdio: ["pipe", "pipe", "ignore"],
    sees: [program],
  });
  const ended = once(child, "close").catch(() => [undefined]);
  const stopTimer = clock.after(timeoutMs, () => killGroup(child));
  try {
    // A program that ends before it has read everything says so by its exit code.
    child.stdin?.on("error", () => undefined).end(pdf);
    const chunks: Buffer[] = [];
    let length = 0;
    for await (const chunk of child.stdout as AsyncIterable<Buffer>) {
      length += chunk.length;
      if (length > maxTextBytes) return "too-large";
      chunks.push(chunk);
    }
    const [code] = await ended;
    if (code !== 0) return "damaged";
    const text = Buffer.concat(chunks).toString();
    return /\S/.test(text) ? text.split(/[\n\f]+/) : "no-text";
  } finally {
    stopTimer();
    killGroup(child);
  }
}
