// Divides the test files between `npm test` and `npm run test:rest`. The rest is every file that the last
// `npm test` did not run in full, so no test can fall between the two.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type FileResult, totals } from "./results.ts";
import { sweepFiles } from "./sweep-files.ts";

const recordPath = (root: string): string => join(root, "node_modules/.cache/quick-run.json");

export function saveQuickRun(root: string, results: readonly FileResult[]): void {
  mkdirSync(dirname(recordPath(root)), { recursive: true });
  writeFileSync(recordPath(root), JSON.stringify(results));
}

export const loadQuickRun = (root: string): readonly FileResult[] =>
  existsSync(recordPath(root)) ? JSON.parse(readFileSync(recordPath(root), "utf8")) : [];

export const isInRest = (file: string, quickRun: readonly FileResult[]): boolean =>
  !quickRun.some((result) => result.file === file && result.ranInFull);

/**
 * Takes the tests that `npm test` has counted out of a file's count. The rest runs its files whole, because
 * their tests may share a box.
 */
export function withoutCounted(result: FileResult, quickRun: readonly FileResult[]): FileResult {
  const counted = quickRun.find(({ file }) => file === result.file)?.passed ?? 0;
  return { ...result, passed: Math.max(0, result.passed - counted) };
}

export const isOnlySwept = (file: string): boolean =>
  file.startsWith("test/e2e/sweeps/") || sweepFiles.has(file);

/** Counts the tests that `npm test` skipped, and those of `files` that it did not load: slow ones, and sweeps. */
export function countLeftOut(
  files: readonly string[],
  quickRun: readonly FileResult[],
): { readonly tests: number; readonly slow: number; readonly sweeps: number } {
  const unloaded = files.filter((file) => !quickRun.some((result) => result.file === file));
  const sweeps = unloaded.filter(isOnlySwept).length;
  return { tests: totals(quickRun).skipped, slow: unloaded.length - sweeps, sweeps };
}
