// Ranks findings by what they cost: first what stops a whole box or its ledger, last what is only a precaution.
import { type FindingSet, isAmong } from "#words/finding-codes.ts";
import type { FindingView } from "./routes/status.ts";

/** These affect everybody at a box. The gravest come first. */
const graveCodes: readonly FindingSet[] = [
  [
    "state-contradicts",
    "books-unsound",
    "books-stopped",
    "store-full",
    "store-quarantined",
    "keys-damaged",
    "restore-failed",
  ],
  [
    "box-cut-off",
    "box-copy",
    "box-damaged",
    "box-removed",
    "box-replaced",
    "box-expired",
    "box-dead",
    "box-unlisted",
    "box-outdated",
    "box-clock",
  ],
  ["certificate-ended", "certificate-lost", "spool-full", "disk-low", "data-unreadable", "data-readonly"],
  ["box-silent", "box-away", "box-awaited"],
];

/** Nothing has stopped yet: a backup or a spare voter is missing, or something ends soon. */
const isPrecaution = (code: string): boolean =>
  isAmong(code, ["backup-*", "cluster-fragile"]) || code.endsWith("-ends");

function rankOf({ level, code }: FindingView): number {
  if (level !== "needs") return graveCodes.length + 2;
  if (isPrecaution(code)) return graveCodes.length + 1;
  const rank = graveCodes.findIndex((codes) => isAmong(code, codes));
  return rank < 0 ? graveCodes.length : rank;
}

export const isGrave = (finding: FindingView): boolean => rankOf(finding) < graveCodes.length;

export const sortByGravity = (findings: readonly FindingView[]): FindingView[] =>
  findings.toSorted((a, b) => rankOf(a) - rankOf(b));
