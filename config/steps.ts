// Work that a running box does in several turns of the event loop, because the settings of a hundred terminals
// take long to read.

/** Yields wherever other work may have a turn, and returns its result. */
export type Steps<Result> = Generator<void, Result>;

export function finishSteps<Result>(steps: Steps<Result>): Result {
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}
