// The refusals that a release can give, and the reason that each view shows for them. The decision of a release
// returns only a `ReleaseRefusal`, so a new refusal of it does not compile until it has an entry here.
import type { Obstacle } from "../limits/print-terms.ts";
import type { DocumentCode, Refusal, RefusalCode } from "../refusal.ts";
import type { RefusalFacts } from "../refusal-facts.ts";

/** What a step of a release is about, in the order in which steps are shown. */
export const stepTopics = ["groups", "printer", "rule", "right", "quota", "payer"] as const;
export type StepTopic = (typeof stepTopics)[number];

interface RefusalReason {
  /** The step at which an explanation of the release ends. */
  readonly topic: StepTopic;
  /** What the console says keeps a person from printing even one page. Its samples meet no cut and no copier. */
  readonly obstacle: Obstacle;
  /** What a terminal's list says is lacking, in place of a price. For `printer` it says "Not here". */
  readonly lacks: "printer" | "document" | "quota" | "budget" | "request" | "answer" | "approval";
  /** What a person's timeline offers an administrator to change, if anything. */
  readonly remedy: "quota" | "release" | "right" | "rule" | "hours" | "queue" | undefined;
  /** It stays out of the owner's history, because a refresh or a PIN resolves it, or the job itself shows it. */
  readonly isTransient?: true;
  /** What its fact `name` is. A printer's is replaced where a stand-in printer was asked. */
  readonly names?: "printer" | "printer-title" | "other";
}

type Entry<Facts> = RefusalReason & ("name" extends keyof Facts ? { names: string } : unknown);

// The usual entries, by what causes the refusal: this job at this printer, the person's account, a rule, or who pays.
const ofPrint: RefusalReason = { topic: "printer", obstacle: "right", lacks: "printer", remedy: undefined };
const ofPerson: RefusalReason = { ...ofPrint, topic: "groups" };
const ofRule: RefusalReason = { ...ofPrint, topic: "rule" };
const ofPayer: RefusalReason = { ...ofPrint, topic: "payer" };
const transient: RefusalReason = { ...ofPrint, isTransient: true };

const reasons = {
  "account-authorization-failed": ofPrint,
  "account-closed": ofPerson,
  "account-info-needed": ofPerson,
  "account-limit-reached": { ...ofPayer, obstacle: "credit" },
  "account-suspended": { ...ofPerson, obstacle: "suspension" },
  "activity-needed": ofPayer,
  "bad-input": { ...ofPrint, names: "other" },
  "box-cut-off": ofPayer,
  "budget-reached": { ...ofPayer, obstacle: "budget", lacks: "budget", names: "other" },
  "budget-stopped": { ...ofPayer, obstacle: "stopped-budget", lacks: "budget", names: "other" },
  "credit-at-copier": ofPayer,
  "document-format-not-supported": { ...ofPrint, names: "printer" },
  "document-lost": { ...transient, lacks: "document" },
  "job-field-needed": { ...ofRule, names: "other" },
  "job-not-found": transient,
  "job-not-possible": transient,
  "job-password-wait": transient,
  "locked-print-lost": ofPrint,
  "no-such-thing": { ...ofPrint, names: "other" },
  "patron-blocked": ofPerson,
  "price-changed": transient,
  "printer-closed": { ...ofPrint, remedy: "hours", names: "printer-title" },
  "printer-not-cleared": { ...ofPrint, obstacle: "rule", names: "printer-title" },
  "printer-not-compatible": { ...ofPrint, names: "printer" },
  "purse-not-allowed": { ...ofPayer, names: "other" },
  "queue-closed": { ...ofPrint, remedy: "queue", names: "other" },
  "queue-paused": { ...ofPrint, remedy: "queue", names: "other" },
  "quota-reached": { topic: "quota", obstacle: "quota", lacks: "quota", remedy: "quota", names: "other" },
  "rest-page-needed": { ...ofRule, remedy: "release", isTransient: true },
  "right-missing": { ...ofPrint, topic: "right", remedy: "right", names: "printer-title" },
  "rule-approval-awaited": { ...ofRule, lacks: "answer" },
  "rule-approval-declined": { ...ofRule, lacks: "approval" },
  "rule-approval-needed": { ...ofRule, lacks: "request" },
  "rule-approval-over": ofRule,
  "rule-approver-missing": { ...ofRule, obstacle: "rule", lacks: "approval", remedy: "rule" },
  "rule-asks": ofRule,
  "rule-redirects": { ...ofRule, obstacle: "rule", names: "other" },
  "rule-refuses": { ...ofRule, obstacle: "rule", remedy: "rule" },
  "rule-suggests": { ...ofRule, names: "other" },
  "size-changes": ofPrint,
  "strength-too-low": transient,
  "upgrade-under-way": transient,
  "watermark-format": ofPrint,
  "watermark-options": ofPrint,
  "watermark-raw-queue": ofPrint,
  "watermark-unavailable": ofPrint,
} satisfies { [Code in RefusalCode]?: Entry<RefusalFacts[Code]> };

export type ReleaseRefusal = Refusal<keyof typeof reasons | DocumentCode>;

export const releaseRefusalCodes = Object.keys(reasons) as readonly (keyof typeof reasons)[];

/** Collects the refusals that a rehearsal goes past, in order to find what else stands in the way. */
export type PassedRefusals = ReleaseRefusal[];

/** Returns the first of these refusals, which ends a decision. With `passed`, all are noted there and none ends it. */
export function stopAt(
  passed: PassedRefusals | undefined,
  ...checked: readonly (ReleaseRefusal | undefined)[]
): ReleaseRefusal | undefined {
  const refusals = checked.filter((each) => each !== undefined);
  passed?.push(...refusals);
  return passed ? undefined : refusals[0];
}

/** A document's own problem, and a refusal from outside the decision such as a busy printer, are about the print. */
export const reasonOfRefusal = (code: RefusalCode): RefusalReason =>
  reasons[code as keyof typeof reasons] ?? ofPrint;
