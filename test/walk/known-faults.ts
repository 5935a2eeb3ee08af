// Faults of the product that the walk has found and that are not mended yet. A walk reports them and goes on.

/** By the kind of the fault, as the walk names it. */
const knownFaults: readonly (readonly [kind: RegExp, what: string])[] = [
  [
    /^totals: free credit is shown before it has a row/,
    "A group's regular free credit counts at once, but statements lack it until a periodic task has booked it.",
  ],
];

export const isKnown = (kind: string): boolean => knownFaults.some(([known]) => known.test(kind));
