// A process that runs one test file after the other: it reads the daemon's modules once, and its compiled code gets faster with each file.
import { join } from "node:path";
import { type ProcessEnd, type StartedProcess, start } from "./child.ts";
import type { TestRecord } from "./record.ts";

export interface FileRun {
  readonly file: string;
  readonly records: readonly TestRecord[];
  /** End of the process; where it lives on, the code with which it would end. */
  readonly end: ProcessEnd;
}

/** Time limit for one test. The same machine is three times slower on some days, and a test that hangs hangs for ever. */
const testTimeoutMs = 180_000;

/** Time limit for the end of a process whose tests are over. */
const endMs = 60_000;

/** A roomy heap: collecting garbage in one of the usual size takes a tenth of the tests' time. */
export const roomyHeap = [
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--initial-old-space-size=400",
] as const;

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
      ...reporter,
      join(import.meta.dirname, "files-child.ts"),
    ];
    this.#running = start(process.execPath, args, { cwd: root, env, messages: true });
    void this.#running.ended.then(() => {
      this.#hasEnded = true;
    });
  }

  /** Resolves when the tests of the file are over, or the process is. */
  async run(file: string, timeoutMs: number): Promise<FileRun> {
    const { child, ended, takeOutput } = this.#running;
    const records: TestRecord[] = [];
    const over = Promise.withResolvers<ProcessEnd>();
    const hear = (record: TestRecord): void => {
      if (record.file !== file) return;
      records.push(record);
      if (record.kind === "file") over.resolve({ code: record.code, output: takeOutput(), late: false });
    };
    child.on("message", hear);
    this.#send(file, timeoutMs);
    const end = await Promise.race([over.promise, ended]);
    child.off("message", hear);
    return { file, records, end };
  }

  end(): Promise<ProcessEnd> {
    this.#send("", endMs);
    return this.#running.ended;
  }

  #send(file: string, timeoutMs: number): void {
    if (this.#hasEnded) return;
    this.#running.allow(timeoutMs);
    // A process that is gone says so by its end.
    this.#running.child.send(file, () => {});
  }
}
