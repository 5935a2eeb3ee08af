// Results of testing the site's account (contract) with a payment provider: what was shown to work, what
// could not be checked, and what failed.

export const trialResults = ["failed", "proven", "unproven"] as const;
export type TrialResult = (typeof trialResults)[number];

/**
 * A test of the site's account with a payment provider produces a list of notes. This maps each possible note
 * to its result: failed, proven or unproven. The notes' texts are in the translations under
 * `contracts.trial.`.
 */
export const resultsOfTrialNotes = {
  "page-ordered": "proven",
  "page-read": "proven",
  "page-ended": "proven",
  "disputes-readable": "proven",
  "refunds-allowed": "proven",
  "endpoint-listed": "proven",
  "status-learnt": "proven",
  "status-not-learnt": "failed",
  "page-misread": "failed",
  "page-not-ended": "failed",
  "disputes-unreadable": "failed",
  "refunds-refused": "failed",
  "endpoint-missing": "failed",
  "events-missing": "failed",
  "page-left-open": "unproven",
  payment: "unproven",
  "test-mode": "unproven",
  notifications: "unproven",
  signature: "unproven",
  "no-address": "unproven",
  "secret-missing": "unproven",
  "endpoint-unreadable": "unproven",
  "chargebacks-unseen": "unproven",
  "reversals-unseen": "unproven",
} as const satisfies Record<string, TrialResult>;

export type TrialNoteName = keyof typeof resultsOfTrialNotes;
