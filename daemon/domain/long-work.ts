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

/** How many items are sorted or merged in one step. */
const itemsPerStep = 512;

/** Sorts like `toSorted`, by merging short runs. */
export function* sortInSteps<Item>(
  items: readonly Item[],
  compare: (a: Item, b: Item) => number,
): LongWork<Item[]> {
  yield;
  if (items.length <= itemsPerStep) return items.toSorted(compare);
  const left = yield* sortInSteps(items.slice(0, items.length >> 1), compare);
  const right = yield* sortInSteps(items.slice(items.length >> 1), compare);
  const merged: Item[] = [];
  let [l, r] = [0, 0];
  while (l < left.length && r < right.length) {
    const isRightFirst = compare(right[r] as Item, left[l] as Item) < 0;
    if (merged.push((isRightFirst ? right[r++] : left[l++]) as Item) % itemsPerStep === 0) yield;
  }
  return merged.concat(left.slice(l), right.slice(r));
}
