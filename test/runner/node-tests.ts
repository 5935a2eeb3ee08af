// Runs files of node:test in a few processes and counts honestly: a file that holds no test, or ends before its tests do, has failed.
import { globSync } from "node:fs";
import { sep } from "node:path";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { fileReport, sharedFailureReport } from "./report.ts";
import { type FileResult, fileResult } from "./results.ts";
import { type FileRun, TestProcess } from "./test-process.ts";
import { heavyFirst } from "./weights.ts";

export interface TestOptions {
  /** Processes at a time; two where none is named. */
  readonly concurrency?: number;
  /** One more process begins when this resolves. */
  readonly oneMoreAfter?: Promise<unknown>;
  /** Files that share a process, at most; none where none is named. */
  readonly filesTogether?: number;
  /** Time at which all of it has to be over, by the monotonic clock. */
  readonly endAt?: number;
  readonly env?: Readonly<Record<string, string>>;
  /** Time limit for one file; absent: half an hour. */
  readonly longestMs?: number;
  /** Given a report on each file. */
  readonly show?: (text: string) => void;
}

/** Some files wait for minutes, test after test. */
const usuallyLongestMs = 30 * 60_000;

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
    longestMs = usuallyLongestMs,
    env = {},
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

  const announced = (again: readonly string[], output: string): readonly string[] => {
    show?.(sharedFailureReport(again, output));
    return again;
  };

  const runAlone = async (file: string): Promise<void> => {
    if (timeLeft() <= 0) return count({ file, records: [], end: { code: 1, output: "", late: true } });
    const tests = new TestProcess(root, env);
    const ran = await tests.run(file, timeLeft());
    const end = await tests.end();
    count({ ...ran, end: { ...end, output: ran.end.output + end.output } });
  };

  /** Runs waiting files in one process, until one fails there: its leftovers would disturb the next. Answers the files to run again alone. */
  const runTogether = async (): Promise<readonly string[]> => {
    const tests = new TestProcess(root, env);
    const begun: string[] = [];
    for (let file = waiting.shift(); file !== undefined; file = waiting.shift()) {
      begun.push(file);
      const ran = await tests.run(file, timeLeft());
      const { isComplete, failures } = resultOf(ran);
      if (isComplete) count(ran);
      if (failures.length > 0) {
        const { output } = await tests.end();
        // An error that no test owns may be a late one of the file before.
        return isComplete
          ? []
          : announced(begun.slice(-2), [...failures, ran.end.output + output].join("\n"));
      }
      if (begun.length === filesTogether) break;
    }
    const { code, output } = await tests.end();
    return code === 0 ? [] : announced(begun.slice(-1), output);
  };

  const work = async (): Promise<void> => {
    while (waiting.length > 0) {
      const isShared = filesTogether > 1 && timeLeft() > 0;
      for (const file of isShared ? await runTogether() : waiting.splice(0, 1)) await runAlone(file);
    }
  };
  await Promise.all([...Array.from({ length: concurrency }, work), options.oneMoreAfter?.then(work)]);
  return files.flatMap((file) => results.get(file) ?? []);
}
