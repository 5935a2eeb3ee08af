// Further runs of the files that failed in a whole run, each alone: a machine that was busy for a moment does not refuse a change.
import type { FileResult } from "./results.ts";

/** Runs of a failed file after the first, until it passes. */
const mostTries = 2;

/** More failed files than this are no accident of a busy machine, and would take as long as the run itself. */
const mostRepeated = 20;

export interface SecondRun {
  readonly results: readonly FileResult[];
  /** First failure of each file that passed when it ran again. */
  readonly unsteady: readonly string[];
}

/** `runAlone` runs one file while nothing else runs. */
export async function repeatFailed(
  first: readonly FileResult[],
  runAlone: (file: string) => Promise<readonly FileResult[]>,
): Promise<SecondRun> {
  const failed = first.filter(({ failures }) => failures.length > 0);
  if (failed.length > mostRepeated) return { results: first, unsteady: [] };
  const second = new Map<string, FileResult>();
  for (const { file } of failed) {
    for (let tries = 0; tries < mostTries && second.get(file)?.failures.length !== 0; tries += 1) {
      for (const result of await runAlone(file)) second.set(file, result);
    }
  }
  const unsteady = failed
    .filter(({ file }) => second.get(file)?.failures.length === 0)
    .map(({ failures }) => failures[0] as string);
  return { results: first.map((result) => second.get(result.file) ?? result), unsteady };
}
