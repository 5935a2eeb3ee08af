// Runs an external converter program in a second sandbox, nested inside the inspector's own.
import { once } from "node:events";
import type { Readable } from "node:stream";
import { isRefusal, type Refusal, type RefusalCode, refuse } from "../../../domain/refusal.ts";
import { killGroup, type Sandbox, startConfined, wasKilledForMemory } from "../../../runtime/sandbox.ts";
import { type HeldDocument, holdDocument, tmpfsDirectory } from "../inspect/held-document.ts";

export interface ConverterLimits {
  readonly maxBytes: number;
  /** CPU time limit, which stops documents crafted to exhaust the converter. */
  readonly cpuSeconds: number;
  readonly addressBytes?: number;
  readonly isBackground?: boolean;
  /** Called with the end of the program's stderr, if the program succeeded. */
  readonly onStderr?: (stderrTail: string) => void;
}

const maxStderrChars = 4_096;

/** Enough for Ghostscript on a page with many images, and for the other converters. */
const defaultAddressBytes = 768 * 1024 * 1024;

const maxOpenFiles = 256;

const firstSignalCode = 128;

/**
 * Runs the program with the document on file descriptor 3. On success returns its stdout, which the caller
 * must close. `codes` maps exit codes to refusals.
 */
export async function runConverter(
  sandbox: Sandbox,
  program: string,
  args: readonly string[],
  document: HeldDocument,
  { maxBytes, cpuSeconds, addressBytes = defaultAddressBytes, onStderr, isBackground }: ConverterLimits,
  codes: Readonly<Record<number, RefusalCode>> = {},
): Promise<HeldDocument | Refusal> {
  const child = startConfined(sandbox, program, args, {
    limits: { addressBytes, openFiles: maxOpenFiles, cpuSeconds, fileBytes: maxBytes },
    stdio: ["ignore", "pipe", onStderr ? "pipe" : "ignore", document.file()],
    nested: true,
    isBackground,
  });
  let stderrTail = "";
  child.stderr
    ?.setEncoding("latin1")
    .on("data", (text: string) => (stderrTail = `${stderrTail}${text}`.slice(-maxStderrChars)));
  const ended = once(child, onStderr ? "close" : "exit").catch(() => [undefined]);
  const output = await holdDocument(child.stdout as Readable, { maxBytes, directory: tmpfsDirectory });
  if (isRefusal(output)) {
    killGroup(child);
    return output;
  }
  const [code] = await ended;
  if (code === 0) onStderr?.(stderrTail);
  if (code === 0) return output;
  output.close();
  if (wasKilledForMemory(child)) return refuse("document-out-of-memory");
  // An ordinary exit code means the document is damaged. A limit or a crash kills the program with a signal,
  // which a shell reports as a code of 128 or more.
  return refuse(
    codes[code] ??
      (typeof code === "number" && code < firstSignalCode ? "document-damaged" : "document-unreadable"),
  );
}
