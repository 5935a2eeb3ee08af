// Shortens long lists so that the home page fits on one screen however large the site is.

/** Returns the first `max` items of each kind, in their original order. */
export function limitPerKind<A>(items: readonly A[], kindOf: (item: A) => string, max: number): readonly A[] {
  const counts = new Map<string, number>();
  return items.filter((item) => {
    const kind = kindOf(item);
    const count = counts.get(kind) ?? 0;
    counts.set(kind, count + 1);
    return count < max;
  });
}

/** Returns at most `max` items. If some must be dropped, the urgent ones come first. */
export const limitUrgentFirst = <A>(
  items: readonly A[],
  isUrgent: (item: A) => boolean,
  max: number,
): readonly A[] =>
  items.length <= max
    ? items
    : [...items.filter(isUrgent), ...items.filter((item) => !isUrgent(item))].slice(0, max);
