// Runs Ghostscript on one document in the same kind of sandbox as inspection: no network, limited memory and
// time, and killed together with its child processes.
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { closeSync } from "node:fs";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import { openPipe, readInBatches } from "#runtime/logs/batched-output.ts";
import { createMemoryFault } from "#runtime/memory-queue.ts";
import { killGroup, type Sandbox, startConfined, wasKilledForMemory } from "#runtime/sandbox.ts";
import { type GhostscriptRun, sideDoneMarker } from "./ghostscript.ts";

export interface GhostscriptParts {
  readonly gs: string;
  readonly sandbox: Sandbox;
  readonly clock: Clock;
}

/** An A3 colour page at 600 dpi is 210 MB, and with transparency it is rendered twice. */
const maxAddressBytes = 1536 * 1024 * 1024;
/**
 * Size limit of Ghostscript's in-memory temporary files, such as bands of large pages or an unfinished PDF.
 */
const maxFileBytes = 512 * 1024 * 1024;
const maxOpenFiles = 64;

/**
 * Ghostscript's time limit: one minute, plus two seconds per printed side. That is ten times what a Raspberry
 * Pi needs for a page of text.
 */
const timeoutFor = (sides: number): number => 60_000 + 2_000 * sides;

/** How much of the end of Ghostscript's stderr is kept for the log. */
const maxStderrChars = 2_000;

/** The path at which Ghostscript reads its input document. */
export const ghostscriptInputPath = "/proc/self/fd/3";

/**
 * Runs Ghostscript and streams its output. Throws Fault engine-failed if it fails, times out or produces a
 * different number of sides than was paid for. Throws the signal's reason on abort.
 */
export async function* runGhostscript(
  { gs, sandbox, clock }: GhostscriptParts,
  { args, sides }: GhostscriptRun,
  document: number,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const timeoutMs = timeoutFor(sides);
  const { writeEnd, output } = await openPipe().catch((error: unknown) => {
    throw engineFault(`Ghostscript's output has no pipe: ${String(error)}`);
  });
  let child: ChildProcess;
  try {
    child = startConfined(sandbox, gs, args, {
      limits: {
        addressBytes: maxAddressBytes,
        fileBytes: maxFileBytes,
        openFiles: maxOpenFiles,
        cpuSeconds: Math.ceil(timeoutMs / 1000),
      },
      stdio: ["ignore", writeEnd, "pipe", document],
      scratchBytes: maxFileBytes,
    });
  } finally {
    closeSync(writeEnd);
  }
  const ended = once(child, "close").then(
    ([code]) => code === 0,
    () => false,
  );
  const stop = (): void => killGroup(child);
  const cancelTimeout = clock.after(timeoutMs, stop);
  signal.addEventListener("abort", stop, { once: true });
  const stderr = watchStderr(child.stderr);
  try {
    if (signal.aborted) stop();
    yield* readInBatches(output);
    const hasSucceeded = await ended;
    signal.throwIfAborted();
    if (wasKilledForMemory(child)) throw createMemoryFault("Ghostscript was killed");
    if (!hasSucceeded) throw engineFault(`Ghostscript failed: ${stderr.words()}`);
    if (stderr.sides() !== sides) throw engineFault(`Ghostscript made ${stderr.sides()} sides of ${sides}`);
  } finally {
    stop();
    cancelTimeout();
    signal.removeEventListener("abort", stop);
    await ended;
  }
}

const engineFault = (message: string): Fault => new Fault("engine-failed", message, { retry: "later" });

function watchStderr(output: NodeJS.ReadableStream | null): { sides(): number; words(): string } {
  let sides = 0;
  let rest = "";
  let tail = "";
  output?.setEncoding("latin1");
  output?.on("data", (text: string) => {
    const lines = (rest + text).split("\n");
    rest = (lines.pop() ?? "").slice(-maxStderrChars);
    sides += lines.filter((line) => line === sideDoneMarker).length;
    tail =
      `${tail}${lines.filter((line) => line !== sideDoneMarker && !line.startsWith("INFO:")).join("\n")}`.slice(
        -maxStderrChars,
      );
  });
  return { sides: () => sides, words: () => tail };
}
