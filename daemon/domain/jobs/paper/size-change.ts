// What becomes of pages that print on paper of another size, and its text form for requests and messages.

/**
 * - `kept`: the pages keep their size, with more or less paper around them.
 * - `fitted`: they are scaled to the paper, by a factor that is not known.
 * - `cropped`: what lies beyond the paper may be cut off.
 * - `placed`: they fit, and the printer decides whether to enlarge them.
 */
export const sizeOutcomes = ["reduced", "enlarged", "kept", "fitted", "cropped", "placed"] as const;

/** The change to all of a document's pages of one size. */
export interface SizeChange {
  readonly outcome: (typeof sizeOutcomes)[number];
  /** The pages' size, such as `A0`, or `850x2000` in millimetres. Empty for several unusual sizes. */
  readonly from: string;
  /** The paper's size, written in the same way. */
  readonly to: string;
  /** The scale of pages that are reduced or enlarged. */
  readonly percent?: number;
}

export const encodeSizeChanges = (changes: readonly SizeChange[] = []): string =>
  changes.map(({ outcome, from, to, percent = "" }) => [outcome, from, to, percent].join(":")).join("+");

export const parseSizeChanges = (encoded: string): readonly SizeChange[] =>
  encoded.split("+").flatMap((change) => {
    const [name, from = "", to = "", percent] = change.split(":");
    const outcome = sizeOutcomes.find((each) => each === name);
    return outcome ? { outcome, from, to, ...(percent ? { percent: Number(percent) } : {}) } : [];
  });
