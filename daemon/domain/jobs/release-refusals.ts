// The refusals that the decision of a release can give, and the reason that each view shows for them. That decision
// returns only a `ReleaseRefusal`, so a new refusal of it does not compile until it has an entry here.
import type { Obstacle } from "../limits/print-terms.ts";
import type { DocumentCode, Refusal, RefusalCode } from "../refusal.ts";

/** What a step of a release is about, in the order in which steps are shown. */
export const stepTopics = ["groups", "printer", "rule", "right", "quota", "payer"] as const;
export type StepTopic = (typeof stepTopics)[number];

interface RefusalReason {
  /** The step at which an explanation of the release ends. */
  readonly topic: StepTopic;
  /** What the console says keeps a person from printing even one page. */
  readonly obstacle: Obstacle;
  /** What a terminal's list says is lacking, in place of a price. For `printer` it says "Not here". */
  readonly lacks: "printer" | "document" | "quota" | "budget" | "request" | "answer" | "approval";
  /** What a person's timeline offers an administrator to change, if anything. */
  readonly remedy: "quota" | "release" | "right" | "rule" | "hours" | "queue" | undefined;
}

const ofPrint: RefusalReason = { topic: "printer", obstacle: "right", lacks: "printer", remedy: undefined };
const ofPerson: RefusalReason = { ...ofPrint, topic: "groups" };
const ofRule: RefusalReason = { ...ofPrint, topic: "rule" };
const ofPayer: RefusalReason = { ...ofPrint, topic: "payer" };

const reasons = {
  "account-authorization-failed": ofPrint,
  "account-closed": ofPerson,
  "account-info-needed": ofPerson,
  "account-limit-reached": { ...ofPayer, obstacle: "credit" },
  "activity-needed": ofPayer,
  "bad-input": ofPrint,
  "box-cut-off": ofPayer,
  "budget-reached": { ...ofPayer, obstacle: "budget", lacks: "budget" },
  "budget-stopped": { ...ofPayer, obstacle: "stopped-budget", lacks: "budget" },
  "credit-at-copier": ofPayer,
  "document-lost": { ...ofPrint, lacks: "document" },
  "job-field-needed": ofRule,
  "job-not-possible": ofPrint,
  "locked-print-lost": ofPrint,
  "no-such-thing": ofPrint,
  "patron-blocked": ofPerson,
  "price-changed": ofPrint,
  "printer-closed": { ...ofPrint, remedy: "hours" },
  "printer-not-cleared": { ...ofPrint, obstacle: "rule" },
  "printer-not-compatible": ofPrint,
  "purse-not-allowed": ofPayer,
  "queue-closed": { ...ofPrint, remedy: "queue" },
  "queue-paused": { ...ofPrint, remedy: "queue" },
  "quota-reached": { topic: "quota", obstacle: "quota", lacks: "quota", remedy: "quota" },
  "rest-page-needed": { ...ofRule, remedy: "release" },
  "right-missing": { ...ofPrint, topic: "right", remedy: "right" },
  "rule-approval-awaited": { ...ofRule, lacks: "answer" },
  "rule-approval-declined": { ...ofRule, lacks: "approval" },
  "rule-approval-needed": { ...ofRule, lacks: "request" },
  "rule-approval-over": ofRule,
  "rule-approver-missing": { ...ofRule, obstacle: "rule", lacks: "approval", remedy: "rule" },
  "rule-asks": ofRule,
  "rule-redirects": { ...ofRule, obstacle: "rule" },
  "rule-refuses": { ...ofRule, obstacle: "rule", remedy: "rule" },
  "rule-suggests": ofRule,
  "size-changes": ofPrint,
  "strength-too-low": ofPrint,
  "watermark-format": ofPrint,
  "watermark-options": ofPrint,
  "watermark-raw-queue": ofPrint,
  "watermark-unavailable": ofPrint,
} satisfies Partial<Record<RefusalCode, RefusalReason>>;

export type ReleaseRefusal = Refusal<keyof typeof reasons | DocumentCode>;

/** A document's own problem, and a refusal from outside the decision such as a busy printer, are about the print. */
export const reasonOfRefusal = (code: RefusalCode): RefusalReason =>
  reasons[code as keyof typeof reasons] ?? ofPrint;
