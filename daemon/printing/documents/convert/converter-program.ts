// Runs an external converter program in a second sandbox, nested inside the inspector's own.
import { once } from "node:events";
import { constants } from "node:os";
import type { Readable } from "node:stream";
import { type DocumentCode, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { killGroup, type Sandbox, startConfined, wasKilledForMemory } from "#runtime/sandbox.ts";
import { type HeldDocument, holdDocument, tmpfsDirectory } from "../inspect/held-document.ts";

export interface ConverterLimits {
  readonly maxBytes: number;
  /** CPU time limit, which stops documents crafted to exhaust the converter. */
  readonly cpuSeconds: number;
  readonly addressBytes?: number;
  readonly isBackground?: boolean;
  readonly env?: Readonly<Record<string, string>>;
  /** Called with the end of the program's stderr, if the program succeeded. */
  readonly onStderr?: (stderrTail: string) => void;
  /** Called with each piece of stderr while the program runs. */
  readonly onProgress?: ((text: string) => void) | undefined;
}

/** LibreOffice says why it crashed before it lists its whole stack. */
const maxStderrChars = 64 * 1024;

/** Enough for Ghostscript on a page with many images, and for the other converters. */
const defaultAddressBytes = 768 * 1024 * 1024;

const maxOpenFiles = 256;

/** A shell reports a signal as this exit code plus the signal's number. */
const firstSignalCode = 128;

/** Programs end with the same exit code whatever went wrong, so only their messages show the cause. */
const complaints = {
  time: new RegExp(`Fatal exception: Signal ${constants.signals.SIGXCPU}\\b`),
  memory:
    /VMerror|bad_alloc|(?:failed to|cannot) allocate|allocation (?:failed|error)|(?:out of|insufficient) memory/i,
  space: /No space left|File too large|Error: \/ioerror|Write error/i,
  damage:
    /Error: \/(?!limitcheck)\w+ in |Corrupt image|Improper image header|Unexpected end|No data returned|Invalid input/i,
};

/**
 * Runs the program with the document on file descriptor 3, and yields its stdout. Returns a refusal if the program
 * fails. `codes` maps exit codes to refusals.
 */
export async function* streamConverter(
  sandbox: Sandbox,
  program: string,
  args: readonly string[],
  document: HeldDocument,
  limits: ConverterLimits,
  codes: Readonly<Record<number, DocumentCode>> = {},
): AsyncGenerator<Uint8Array, Refusal | undefined> {
  const { maxBytes, cpuSeconds, addressBytes = defaultAddressBytes, isBackground, env } = limits;
  const child = startConfined(sandbox, program, args, {
    limits: { addressBytes, openFiles: maxOpenFiles, cpuSeconds, fileBytes: maxBytes },
    stdio: ["ignore", "pipe", "pipe", document.file()],
    nested: true,
    isBackground,
    env,
  });
  let stderrTail = "";
  child.stderr?.setEncoding("latin1").on("data", (text: string) => {
    stderrTail = `${stderrTail}${text}`.slice(-maxStderrChars);
    limits.onProgress?.(text);
  });
  const ended = once(child, "close").catch(() => [undefined]);
  try {
    yield* child.stdout as Readable;
    await ended;
  } finally {
    killGroup(child);
  }
  const [code, signal] = await ended;
  if (code === 0) {
    limits.onStderr?.(stderrTail);
    return undefined;
  }
  if (wasKilledForMemory(child)) return refuse("document-out-of-memory");
  const endedBy = (name: NodeJS.Signals): boolean =>
    signal === name || code === firstSignalCode + constants.signals[name];
  if (endedBy("SIGXCPU") || complaints.time.test(stderrTail))
    return refuse("document-too-large", { seconds: cpuSeconds });
  if (endedBy("SIGXFSZ") || complaints.space.test(stderrTail))
    return refuse("document-too-large", { unpacked: maxBytes });
  if (complaints.memory.test(stderrTail)) return refuse("document-too-large", { unpacked: addressBytes });
  return refuse(
    codes[code] ?? (complaints.damage.test(stderrTail) ? "document-damaged" : "document-unreadable"),
  );
}

/** Collects the output of `streamConverter`. The caller must close it. */
export async function runConverter(
  ...call: Parameters<typeof streamConverter>
): Promise<HeldDocument | Refusal> {
  const [, , , , { maxBytes }] = call;
  let failure: Refusal | undefined;
  async function* run(): AsyncGenerator<Uint8Array> {
    failure = yield* streamConverter(...call);
  }
  const output = await holdDocument(run(), { maxBytes, directory: tmpfsDirectory });
  if (failure && !isRefusal(output)) output.close();
  return failure ?? output;
}
