// Runs a program that converts a document, confined once more within the inspector that starts it.
import { once } from "node:events";
import type { Readable } from "node:stream";
import { isRefusal, type Refusal, type RefusalCode, refuse } from "../../../domain/refusal.ts";
import { killGroup, type Sandbox, startConfined } from "../../../runtime/sandbox.ts";
import { type HeldDocument, holdDocument, memoryFiles } from "../inspect/held-document.ts";

export interface MakerLimits {
  readonly mostBytes: number;
  /** Limit of processor time: it ends documents built to exhaust the converter. */
  readonly cpuSeconds: number;
  readonly addressBytes?: number;
  /** Hears the last of what it wrote to its error output, once it ended well. */
  readonly hear?: (words: string) => void;
}

const mostWords = 4_096;

/** Ghostscript with a page of many pictures stays below this; so do the others. */
const usualAddressBytes = 768 * 1024 * 1024;

const openFiles = 256;

const signalCodes = 128;

/**
 * Runs the program, which reads descriptor 3. Answers its standard output, to be closed, once it ended well; `codes`: the meaning of its
 * exit codes.
 */
export async function runMaker(
  sandbox: Sandbox,
  program: string,
  args: readonly string[],
  document: HeldDocument,
  { mostBytes, cpuSeconds, addressBytes = usualAddressBytes, hear }: MakerLimits,
  codes: Readonly<Record<number, RefusalCode>> = {},
): Promise<HeldDocument | Refusal> {
  const child = startConfined(sandbox, program, args, {
    limits: { addressBytes, openFiles, cpuSeconds, fileBytes: mostBytes },
    stdio: ["ignore", "pipe", hear ? "pipe" : "ignore", document.file()],
    nested: true,
  });
  let words = "";
  child.stderr
    ?.setEncoding("latin1")
    .on("data", (text: string) => (words = `${words}${text}`.slice(-mostWords)));
  const ended = once(child, hear ? "close" : "exit").catch(() => [undefined]);
  const made = await holdDocument(child.stdout as Readable, { mostBytes, directory: memoryFiles });
  if (isRefusal(made)) {
    killGroup(child);
    return made;
  }
  const [code] = await ended;
  if (code === 0) hear?.(words);
  if (code === 0) return made;
  made.close();
  // An exit code tells what is wrong with the document; a limit or a crash ends the program by a signal, which a shell reports as a code.
  return refuse(
    codes[code] ??
      (typeof code === "number" && code < signalCodes ? "document-damaged" : "document-unreadable"),
  );
}
