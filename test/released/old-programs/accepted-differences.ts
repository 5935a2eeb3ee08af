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
  {
    program: "test/e2e/money/cashless.test.ts",
    difference: /with no page printed it is refunded: waited \d+ s for the whole back on the card$/,
    reason:
      "A printer that refused connections for a few seconds, as one does that wakes up, was given up at once. It now gets 90 s before the card is refunded.",
  },
  {
    program: "test/e2e/printing/printers.test.ts",
    difference: /^if a printer sends garbage before it gets the document, .*: the terminal's screen: /,
    reason:
      "One garbled answer before a job exists ended the release, although the next try would have printed.",
  },
  {
    program: "test/e2e/printing/printers.test.ts",
    difference: /^if a printer sends garbage after it gets the document, .*its answers make no sense/,
    reason: 'The terminal said "it does not answer" of a printer that did answer.',
  },
];
