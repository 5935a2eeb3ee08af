// Computations that are too long to do in one go on the main thread.

/** Yields wherever other work may have a turn, and returns its result. */
export type LongWork<Result> = Generator<void, Result>;

/** Converts the items one by one. */
export function* mapInSteps<Item, Result>(
  items: Iterable<Item>,
  convert: (item: Item) => Result,
): LongWork<Result[]> {
  const results: Result[] = [];
  for (const item of items) {
    results.push(convert(item));
    yield;
  }
  return results;
}

/** Does the work without a pause, where it is known to be short. */
export function finishAtOnce<Result>(work: LongWork<Result>): Result {
  for (let step = work.next(); ; step = work.next()) if (step.done) return step.value;
}
