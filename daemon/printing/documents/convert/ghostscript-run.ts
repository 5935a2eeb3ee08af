// Runs Ghostscript on one document, confined as inspection is: no network, little memory, a time limit, killed with whatever it started.
import { once } from "node:events";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault } from "../../../runtime/faults.ts";
import { killGroup, type Sandbox, startConfined } from "../../../runtime/sandbox.ts";
import { type GhostscriptRun, sideDone } from "./ghostscript.ts";

export interface GhostscriptParts {
  readonly gs: string;
  readonly sandbox: Sandbox;
  readonly clock: Clock;
}

/** A page of A3 at 600 dpi in colour is 210 MB, and with see-through parts it is drawn twice. */
const addressBytes = 1536 * 1024 * 1024;
/** Limit of its temporary files, in memory: bands of large pages, an unfinished PDF. */
const fileBytes = 512 * 1024 * 1024;
const openFiles = 64;

/** A minute for any document, and two seconds a side: ten times what a Raspberry Pi needs for a page of text. */
const timeoutFor = (sides: number): number => 60_000 + 2_000 * sides;

/** Its last words, for the log. */
const mostWords = 2_000;

/** Path at which it finds its document. */
export const input = "/proc/self/fd/3";

/**
 * Runs Ghostscript and yields its output as it comes. Throws Fault engine-failed where it ends badly, takes too long, or makes another
 * number of sides than is paid for, and the signal's reason.
 */
export async function* runGhostscript(
  { gs, sandbox, clock }: GhostscriptParts,
  { args, sides }: GhostscriptRun,
  document: number,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const timeoutMs = timeoutFor(sides);
  const child = startConfined(sandbox, gs, args, {
    limits: { addressBytes, fileBytes, openFiles, cpuSeconds: Math.ceil(timeoutMs / 1000) },
    stdio: ["ignore", "pipe", "pipe", document],
    scratchBytes: fileBytes,
  });
  const ended = once(child, "close").then(
    ([code]) => code === 0,
    () => false,
  );
  const stop = (): void => killGroup(child);
  const cancelTimeout = clock.after(timeoutMs, stop);
  signal.addEventListener("abort", stop, { once: true });
  const said = listen(child.stderr);
  try {
    if (signal.aborted) stop();
    for await (const chunk of child.stdout ?? []) yield chunk as Uint8Array;
    const isWell = await ended;
    signal.throwIfAborted();
    if (!isWell) throw failed(`Ghostscript failed: ${said.words()}`);
    if (said.sides() !== sides) throw failed(`Ghostscript made ${said.sides()} sides of ${sides}`);
  } finally {
    stop();
    cancelTimeout();
    signal.removeEventListener("abort", stop);
    await ended;
  }
}

const failed = (why: string): Fault => new Fault("engine-failed", why, { retry: "later" });

function listen(output: NodeJS.ReadableStream | null): { sides(): number; words(): string } {
  let sides = 0;
  let rest = "";
  let words = "";
  output?.setEncoding("latin1");
  output?.on("data", (text: string) => {
    const lines = (rest + text).split("\n");
    rest = (lines.pop() ?? "").slice(-mostWords);
    sides += lines.filter((line) => line === sideDone).length;
    words =
      `${words}${lines.filter((line) => line !== sideDone && !line.startsWith("INFO:")).join("\n")}`.slice(
        -mostWords,
      );
  });
  return { sides: () => sides, words: () => words };
}
