// Gives tests that ran into a deadline one more try. Their file runs again as a whole, because its tests may
// share a box.
import type { FileResult } from "./results.ts";

/**
 * Maximum number of timed-out test files that are retried. If more files time out, the cause is not a briefly
 * busy machine, and retrying them would take as long as the whole test run.
 */
const maxRepeatedFiles = 20;

export interface SecondRun {
  readonly results: readonly FileResult[];
  /** The first failure of each test that was retried, whatever the result of the retry. */
  readonly secondTries: readonly string[];
}

/** Reruns the failed files. `runAlone` must run one file while nothing else runs. */
export async function repeatAfterDeadlines(
  first: readonly FileResult[],
  runAlone: (file: string) => Promise<readonly FileResult[]>,
): Promise<SecondRun> {
  const late = first.filter(({ failedOnlyByDeadline }) => failedOnlyByDeadline);
  if (late.length > maxRepeatedFiles) return { results: first, secondTries: [] };
  const second = new Map<string, FileResult>();
  for (const { file } of late) {
    for (const result of await runAlone(file)) second.set(file, result);
  }
  return {
    results: first.map((result) => second.get(result.file) ?? result),
    secondTries: late.flatMap(({ failures }) => failures),
  };
}
