// The results of old programs that today's code changes on purpose, each with the reason why the old result was
// wrong. Any other difference is a break, and is mended in the product.
import type { AcceptedDifference } from "./differences.ts";

export const acceptedDifferences: readonly AcceptedDifference[] = [
  ...["data-1", "data-2"].map((program) => ({
    program,
    difference: /^rows was 20 and is 21$/,
    reason: "A backup takes all data out of the box, yet the audit trail had no row for it.",
  })),
  ...["cluster-4", "cluster-5"].map((program) => ({
    program,
    difference: /^rows was 36 and is 37$/,
    reason:
      "A main box holds every secret, yet the audit trail did not say who had asked for a box to become one.",
  })),
];
