// Compares what an old program found with the list of accepted differences.

/** What one old program found, with today's code in the place of its release's. */
export interface Outcome {
  /** A sample's name, such as `data-2`, or the path of a test file. */
  readonly program: string;
  readonly differences: readonly string[];
  /** The number of its tests that the machine lacks the means for. */
  readonly skipped: number;
}

export interface AcceptedDifference {
  readonly program: string;
  /** Matches the difference as the sweep prints it. It names the test, and the old and the new value. */
  readonly difference: RegExp;
  /** Why the old result was wrong. */
  readonly reason: string;
}

/** Returns each difference that is not accepted, and each accepted one that no longer occurs. */
export function listProblems(
  { program, differences, skipped }: Outcome,
  accepted: readonly AcceptedDifference[],
): string[] {
  const patterns = accepted.filter((entry) => entry.program === program).map((entry) => entry.difference);
  const unexpected = differences.filter((found) => !patterns.some((pattern) => pattern.test(found)));
  const absent = patterns.filter((pattern) => !differences.some((found) => pattern.test(found)));
  return [
    ...unexpected.map((found) => `${program} differs: ${found}`),
    // A skipped test may be the one that an entry is about.
    ...(skipped > 0 ? [] : absent).map(
      (pattern) => `${program} no longer has the accepted difference ${pattern}`,
    ),
  ];
}
