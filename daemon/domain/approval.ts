// Large acts that wait for a second administrator.
import type { BoxId, UserId } from "./ids.ts";
import type { Money } from "./money.ts";

/** Limits above which an act needs a second person. Absent: no limit. */
export interface ApprovalRule {
  readonly amount?: Money;
  readonly people?: number;
}

export const largeActs = ["credit", "close", "import", "school-year", "rule", "grant", "unlimited"] as const;
export type LargeActKind = (typeof largeActs)[number];

export type LargeActState = "waiting" | "approved" | "refused" | "done" | "failed";

export interface LargeAct {
  readonly id: string;
  readonly kind: LargeActKind;
  /** Box that was asked, and that carries it out. */
  readonly box: BoxId;
  readonly by: string;
  readonly at: number;
  readonly people: number;
  /** Sum of the money that it gives. */
  readonly amount?: Money;
  /** The user it concerns, where it is a single one. */
  readonly user?: UserId;
  /** Limits that it sets. */
  readonly rule?: ApprovalRule;
  readonly state: LargeActState;
  /** Administrator who approved or refused it. */
  readonly judge?: string;
}

/** Time after which an act that is not approved is dropped. */
export const approvalMs = 7 * 24 * 60 * 60 * 1000;
export const mostLargeActs = 200;

/** Says whether a rule asks less often than the one before: the first half of a large act would else be to lift it. */
export const isLooser = (before: ApprovalRule, after: ApprovalRule): boolean =>
  (["amount", "people"] as const).some(
    (limit) => before[limit] !== undefined && (after[limit] ?? Number.POSITIVE_INFINITY) > before[limit],
  );

/** Says whether an act touches more users or more money than the rule allows without approval. */
export const isOverLimit = (
  { amount, people }: ApprovalRule,
  act: Pick<LargeAct, "people" | "amount">,
): boolean =>
  (people !== undefined && act.people > people) || (amount !== undefined && (act.amount ?? 0) > amount);

/** Says whether an act still waits for approval and has not expired. */
export const isAwaited = ({ state, at }: Pick<LargeAct, "state" | "at">, now: number): boolean =>
  state === "waiting" && now < at + approvalMs;
