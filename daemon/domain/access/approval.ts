// Two-person approval: administrative actions that affect much money or many users wait for a second
// administrator.

import { defined } from "../defined.ts";
import type { BoxId, UserId } from "../ids.ts";
import type { Money } from "../money/money.ts";
import { type Actor, keyOfActor, signerOf } from "./actor.ts";

/** Limits above which an action needs a second administrator's approval. An absent limit does not apply. */
export interface ApprovalRule {
  readonly amount?: Money;
  readonly people?: number;
}

export const largeActs = [
  "credit",
  "close",
  "import",
  "school-year",
  "rule",
  "grant",
  "unlimited",
  "administrator",
  "key",
  "restore",
] as const;
export type LargeActKind = (typeof largeActs)[number];

export type LargeActState = "waiting" | "approved" | "refused" | "done" | "failed";

export interface LargeAct {
  readonly id: string;
  readonly kind: LargeActKind;
  /** The box that received the request for this action, and will carry the action out once it is approved. */
  readonly box: BoxId;
  readonly by: string;
  readonly at: number;
  readonly people: number;
  /** Total money that the action credits. */
  readonly amount?: Money;
  /** The affected user, if there is only one. */
  readonly user?: UserId;
  /** The new limits, if the action changes the approval rule itself. */
  readonly rule?: ApprovalRule;
  /** The name of the affected key, sign-in service or source. */
  readonly subject?: string;
  /**
   * The people who could act as the requester when the request was made, the requester first. None of them may
   * approve it.
   */
  readonly authors?: readonly UserId[];
  readonly state: LargeActState;
  /** Administrator who approved or refused it. */
  readonly judge?: string;
  readonly judgeUser?: UserId;
}

/** Returns who asked. A key's authors are its makers, and a program has none. */
export const requesterOf = ({ by, authors }: LargeAct): Actor =>
  signerOf({ by, ...defined({ byUser: keyOfActor(by) === undefined ? authors?.[0] : undefined }) });

/** Time after which an unapproved action is dropped. */
export const approvalTimeoutMs = 7 * 24 * 60 * 60 * 1000;
export const maxLargeActs = 1_000;

/**
 * Whether a new rule for two-person approval raises or removes one of the limits above which approval is
 * needed. Such a change needs approval itself, or one administrator could lift the rule and then act alone.
 */
export const isLooserApprovalRule = (before: ApprovalRule, after: ApprovalRule): boolean =>
  (["amount", "people"] as const).some(
    (limit) => before[limit] !== undefined && (after[limit] ?? Number.POSITIVE_INFINITY) > before[limit],
  );

/** Whether an action affects more users or money than the rule allows without approval. */
export const isOverLimit = (
  { amount, people }: ApprovalRule,
  act: Pick<LargeAct, "people" | "amount"> & { readonly unlimited?: true },
): boolean =>
  (people !== undefined && act.people > people) ||
  (amount !== undefined && (act.unlimited ?? (act.amount ?? 0) > amount));

/** Whether approvals are switched on. */
export const asksApproval = ({ amount, people }: ApprovalRule): boolean =>
  amount !== undefined || people !== undefined;

/** Whether an action still awaits approval and has not expired. */
export const isAwaitingApproval = ({ state, at }: Pick<LargeAct, "state" | "at">, now: number): boolean =>
  state === "waiting" && now < at + approvalTimeoutMs;
