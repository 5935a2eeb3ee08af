// A process that runs test files one after the other, so that the daemon's modules are loaded and
// JIT-compiled only once.
import { join } from "node:path";
import { type ProcessEnd, type StartedProcess, startProgram } from "./child.ts";
import type { TestRecord } from "./record.ts";
import { roomyHeap } from "./roomy-heap.ts";

export interface FileRun {
  readonly file: string;
  readonly records: readonly TestRecord[];
  /**
   * How the test process ended or, if it is still running, the exit code that it would have if it exited now.
   */
  readonly end: ProcessEnd;
}

/**
 * Time limit for one test. It is generous, because the same machine can be three times slower and only hangs
 * need to be caught.
 */
const testTimeoutMs = 180_000;

/** Time limit for a process to exit after its tests have ended. */
const endMs = 60_000;

export class TestProcess {
  readonly #running: StartedProcess;
  #hasEnded = false;

  constructor(root: string, env: Readonly<Record<string, string>>) {
    const reporter = [
      `--test-reporter=${join(import.meta.dirname, "record.ts")}`,
      "--test-reporter-destination=stdout",
    ];
    const args = [
      ...roomyHeap,
      `--test-timeout=${testTimeoutMs}`,
      `--import=${import.meta.resolve("./thread-cache.ts")}`,
      ...reporter,
      join(import.meta.dirname, "files-child.ts"),
    ];
    this.#running = startProgram(process.execPath, args, { cwd: root, env, messages: true });
    void this.#running.ended.then(() => {
      this.#hasEnded = true;
    });
  }

  /** Runs a file, and resolves when its tests or the process have ended. */
  async run(file: string, timeoutMs: number): Promise<FileRun> {
    const { child, ended, takeOutput } = this.#running;
    const records: TestRecord[] = [];
    const over = Promise.withResolvers<ProcessEnd>();
    const onRecord = (record: TestRecord): void => {
      if (record.file !== file) return;
      records.push(record);
      if (record.kind === "file") over.resolve({ code: record.code, output: takeOutput(), late: false });
    };
    child.on("message", onRecord);
    this.#send(file, timeoutMs);
    const end = await Promise.race([over.promise, ended]);
    child.off("message", onRecord);
    return { file, records, end };
  }

  end(): Promise<ProcessEnd> {
    this.#send("", endMs);
    return this.#running.ended;
  }

  #send(file: string, timeoutMs: number): void {
    if (this.#hasEnded) return;
    this.#running.allow(timeoutMs);
    // Ignore send errors, because the exit of a dead process is reported anyway.
    this.#running.child.send(file, () => {});
  }
}
