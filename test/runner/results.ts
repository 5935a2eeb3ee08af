// Computes the results of test files from their test records and from how their process ended.
import type { ProcessEnd } from "./child.ts";
import type { TestRecord } from "./record.ts";

/** Outcome of the tests in one file. */
export interface FileResult {
  readonly file: string;
  readonly passed: number;
  readonly skipped: number;
  /** Each in the form "file: test: message". */
  readonly failures: readonly string[];
  /** A test ran into a deadline, and nothing else went wrong: no other failure, and no process died. */
  readonly failedOnlyByDeadline: boolean;
  /** The file ran to its end, skipped nothing and left nothing for the rest. */
  readonly ranInFull: boolean;
}

export interface Totals {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  readonly failures: readonly string[];
}

export function totals(results: readonly FileResult[]): Totals {
  const failures =
    results.length === 0 ? ["no test file was found"] : results.flatMap((result) => result.failures);
  const sum = (key: "passed" | "skipped"): number =>
    results.reduce((total, result) => total + result[key], 0);
  return { passed: sum("passed"), failed: failures.length, skipped: sum("skipped"), failures };
}

/** Computes a file's result from its records and its process's exit code or timeout. */
export function fileResult(
  file: string,
  records: readonly TestRecord[],
  { code, late }: Omit<ProcessEnd, "output">,
): FileResult {
  const fileRecord = records.find((record) => record.kind === "file");
  const tests = records.filter((record) => record.kind === "test");
  const count = (end: string): number => tests.filter((test) => test.end === end).length;
  const failed = tests.filter(({ end }) => end === "failed");
  const deaths = fileRecord?.deaths ?? [];
  const failures = failed.map(({ name, why }) =>
    [...new Set([file, name, ...(why ? [why] : []), ...deaths])].join(": "),
  );
  if (failures.length === 0) {
    if (late && (fileRecord === undefined || code !== 0))
      failures.push(`${file}: the time was over before its tests were`);
    else if (tests.length === 0) failures.push(`${file}: it holds no test, or ended before telling of one`);
    else if (fileRecord === undefined) failures.push(`${file}: it ended before its tests did`);
    else if (code !== 0) failures.push(`${file}: its process ended with code ${code}, and no test says why`);
  }
  const failedOnlyByDeadline =
    fileRecord !== undefined &&
    deaths.length === 0 &&
    failed.some(({ reason }) => reason === "deadline") &&
    failed.every(({ reason }) => reason !== "other");
  const ranInFull = fileRecord !== undefined && !fileRecord.hasLeftSomething && count("skipped") === 0;
  return {
    file,
    passed: count("passed"),
    skipped: count("skipped"),
    failures,
    failedOnlyByDeadline,
    ranInFull,
  };
}
