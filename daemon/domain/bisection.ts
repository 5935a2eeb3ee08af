// Searches by bisection.

/** Returns the result for the largest count from 1 to `max` that has one. */
export function findLargest<T>(max: number, attempt: (count: number) => T | undefined): T | undefined {
  let best = max >= 1 ? attempt(1) : undefined;
  for (let low = 2, high = best ? max : 0; low <= high;) {
    const middle = Math.floor((low + high) / 2);
    const result = attempt(middle);
    if (result) [best, low] = [result, middle + 1];
    else high = middle - 1;
  }
  return best;
}

/**
 * Binary search: returns the first index below `end` for which `predicate` is false, or `end`. It must be
 * false for all later indexes too.
 */
export function findFirstFalse(end: number, predicate: (i: number) => boolean): number {
  let low = 0;
  for (let high = end; low < high;) {
    const middle = (low + high) >> 1;
    if (predicate(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
