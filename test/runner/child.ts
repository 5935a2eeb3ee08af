// Runs a program with a time limit in its own process group, so that nothing that it starts outlives it.
import { type ChildProcess, type StdioOptions, spawn } from "node:child_process";
import { systemClock } from "#runtime/clock.ts";

export interface ProcessEnd {
  readonly code: number;
  readonly output: string;
  /** The time limit was reached, and the whole group was killed. */
  readonly late: boolean;
}

/** Default time limit. No step takes this long even on a slow machine, unless it hangs. */
const stepTimeoutMs = 60 * 60_000;

/**
 * Drop NODE_TEST_CONTEXT, or a `node --test` started inside a test would act as part of the outer run and run
 * nothing.
 */
const { NODE_TEST_CONTEXT: _outer, ...environment } = process.env;

export interface RunOptions {
  readonly cwd: string;
  readonly timeoutMs?: number;
  /** Environment variables to add to this process's. */
  readonly env?: Readonly<Record<string, string>>;
  /** Receives all output while the program runs. */
  readonly show?: (chunk: Buffer) => void;
}

export interface StartedProcess {
  readonly child: ChildProcess;
  /** Restarts the time limit with `ms` from now. */
  allow(ms: number): void;
  /** Returns the output written since the last call. */
  takeOutput(): string;
  /** Resolves when the process ends; its `output` is whatever `takeOutput` has not returned. */
  readonly ended: Promise<ProcessEnd>;
}

export const runProgram = (
  program: string,
  args: readonly string[],
  options: RunOptions,
): Promise<ProcessEnd> => startProgram(program, args, options).ended;

/** Starts the program. With `messages`, it must be Node, and gets an IPC channel. */
export function startProgram(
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
      // the group has already exited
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
  // Kill the group on exit, because leftover children could keep the output pipes open.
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
