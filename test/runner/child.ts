// Runs a program with a time limit in a process group of its own, so that nothing it started outlives it.
import { type ChildProcess, type StdioOptions, spawn } from "node:child_process";
import { systemClock } from "../../daemon/runtime/clock.ts";

export interface ProcessEnd {
  readonly code: number;
  readonly output: string;
  /** The limit was reached and the whole group killed. */
  readonly late: boolean;
}

/** No step of the tests takes longer on a slow machine; past it, something hangs. */
const stepTimeoutMs = 60 * 60_000;

/** A `node --test` inside a test would take itself for a part of the outer one and run nothing. */
const { NODE_TEST_CONTEXT: _outer, ...environment } = process.env;

export interface RunOptions {
  readonly cwd: string;
  readonly timeoutMs?: number;
  /** Besides ours. */
  readonly env?: Readonly<Record<string, string>>;
  /** Receives all output while it runs; absent: it is dropped. */
  readonly show?: (chunk: Buffer) => void;
}

export interface StartedProcess {
  readonly child: ChildProcess;
  /** Sets the time limit anew, from now on. */
  allow(ms: number): void;
  /** Takes what it has written since the last call. */
  takeOutput(): string;
  /** Its `output` is what nobody has taken. */
  readonly ended: Promise<ProcessEnd>;
}

export const run = (program: string, args: readonly string[], options: RunOptions): Promise<ProcessEnd> =>
  start(program, args, options).ended;

/** `messages`: the program is Node, and gets a channel for them. */
export function start(
  program: string,
  args: readonly string[],
  options: RunOptions & { readonly messages?: boolean },
): StartedProcess {
  const { cwd, timeoutMs = stepTimeoutMs, env = {}, show, messages = false } = options;
  const stdio: StdioOptions = messages ? ["ignore", "pipe", "pipe", "ipc"] : ["ignore", "pipe", "pipe"];
  const child = spawn(program, args, { cwd, detached: true, env: { ...environment, ...env }, stdio });
  const killGroup = (): void => {
    if (child.pid === undefined) return;
    try {
      process.kill(-child.pid, "SIGKILL");
    } catch {
      // already gone
    }
  };
  let late = false;
  let forget = (): void => {};
  const allow = (ms: number): void => {
    forget();
    forget = systemClock.after(ms, () => {
      late = true;
      killGroup();
    });
  };
  allow(timeoutMs);
  const interrupted = (): void => process.exit(130);
  process.once("SIGINT", interrupted).once("SIGTERM", interrupted).once("exit", killGroup);
  const chunks: Buffer[] = [];
  const takeOutput = (): string => Buffer.concat(chunks.splice(0)).toString();
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on("data", (chunk: Buffer) => {
      chunks.push(chunk);
      show?.(chunk);
    });
  }
  // Programs that it left behind may hold its output open.
  child.on("exit", killGroup);
  const ended = new Promise<number>((resolve) => {
    child.on("error", (error) => {
      chunks.push(Buffer.from(`${error.message}\n`));
      resolve(127);
    });
    child.on("close", (status) => resolve(status ?? 1));
  }).then((code) => {
    forget();
    process.off("SIGINT", interrupted).off("SIGTERM", interrupted).off("exit", killGroup);
    return { code, output: takeOutput(), late };
  });
  return { child, allow, takeOutput, ended };
}
