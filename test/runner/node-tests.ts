// Runs node:test files in a few processes. A file that has no test, or whose process ends before its tests
// do, counts as failed.
import { globSync } from "node:fs";
import { sep } from "node:path";
import { systemClock } from "#runtime/clock.ts";
import { fileReport } from "./report.ts";
import { type FileResult, fileResult } from "./results.ts";
import { type FileRun, TestProcess } from "./test-process.ts";
import { heavyFirst } from "./weights.ts";

export interface TestOptions {
  /** Number of concurrent processes; 2 by default. */
  readonly concurrency?: number;
  /** Further processes, which start when `after` resolves. */
  readonly more?: { readonly processes: number; readonly after: Promise<unknown> };
  /** Maximum number of files per process; by default each file has its own. */
  readonly filesTogether?: number;
  /** Deadline for the whole run, on the monotonic clock. */
  readonly endAt?: number;
  readonly env?: Readonly<Record<string, string>>;
  /** Time limit for one file; half an hour by default. */
  readonly longestMs?: number;
  /** Receives the report on each file. */
  readonly show?: (text: string) => void;
}

/** Default time limit for one file, long because some files have many tests that wait for minutes. */
const defaultFileTimeoutMs = 30 * 60_000;

export function testFiles(
  root: string,
  pattern: string,
  except: string | undefined,
  filters: readonly string[],
): string[] {
  const all = globSync(pattern, { cwd: root }).map((path) => path.split(sep).join("/"));
  const wanted = all.filter(
    (path) => !path.startsWith("test/fixtures/") && (except === undefined || !path.startsWith(except)),
  );
  return wanted
    .filter((path) => filters.length === 0 || filters.some((filter) => path.includes(filter)))
    .sort();
}

export async function runTests(
  root: string,
  files: readonly string[],
  options: TestOptions = {},
): Promise<readonly FileResult[]> {
  const {
    concurrency = 2,
    filesTogether = 1,
    endAt = Number.POSITIVE_INFINITY,
    longestMs = defaultFileTimeoutMs,
    env = {},
    more,
    show,
  } = options;
  const waiting = heavyFirst(files);
  const results = new Map<string, FileResult>();
  const timeLeft = (): number => Math.min(endAt - systemClock.monotonic(), longestMs);
  const resultOf = ({ file, records, end }: FileRun): FileResult => fileResult(file, records, end);
  const count = (ran: FileRun): void => {
    results.set(ran.file, resultOf(ran));
    show?.(fileReport(resultOf(ran), ran.records, ran.end.output));
  };

  /**
   * Runs queued test files one after the other in one process. Stops at the first failing file, because what
   * that file leaves behind could disturb the next one.
   */
  const runInOneProcess = async (first: string): Promise<void> => {
    const tests = new TestProcess(root, env);
    let ran = await tests.run(first, timeLeft());
    for (let begun = 1; begun < filesTogether && timeLeft() > 0; begun++) {
      const next = resultOf(ran).failures.length === 0 ? waiting.shift() : undefined;
      if (next === undefined) break;
      count(ran);
      ran = await tests.run(next, timeLeft());
    }
    // The process's exit status is attributed to its last file. The output names any test that threw after it
    // had ended.
    const end = await tests.end();
    count({ ...ran, end: { ...end, output: ran.end.output + end.output } });
  };

  const work = async (): Promise<void> => {
    for (let file = waiting.shift(); file !== undefined; file = waiting.shift()) {
      if (timeLeft() > 0) await runInOneProcess(file);
      else count({ file, records: [], end: { code: 1, output: "", late: true } });
    }
  };
  const workIn = (processes: number) => Promise.all(Array.from({ length: processes }, work));
  await Promise.all([workIn(concurrency), more?.after.then(() => workIn(more.processes))]);
  return files.flatMap((file) => results.get(file) ?? []);
}
