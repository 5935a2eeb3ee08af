// Shortens long lists on the home page, which stays one screen however large the site is.

/** First entries of each kind, in the order they came. */
export function fewOfEach<A>(all: readonly A[], kindOf: (one: A) => string, most: number): readonly A[] {
  const seen = new Map<string, number>();
  return all.filter((one) => {
    const kind = kindOf(one);
    const before = seen.get(kind) ?? 0;
    seen.set(kind, before + 1);
    return before < most;
  });
}

/** All where they are few; else the urgent ones first. */
export const urgentFew = <A>(all: readonly A[], isUrgent: (one: A) => boolean, most: number): readonly A[] =>
  all.length <= most ? all : [...all.filter(isUrgent), ...all.filter((one) => !isUrgent(one))].slice(0, most);
