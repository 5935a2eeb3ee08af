// Measures changes of the approval rule, and presents the rule and the operations that it holds back.

import type { Core } from "#core.ts";
import { type Actor, isSameActor, signerOf } from "#domain/access/actor.ts";
import {
  type ApprovalRule,
  approvalTimeoutMs,
  isAwaitingApproval,
  isLooserApprovalRule,
  type LargeAct,
  requesterOf,
} from "#domain/access/approval.ts";
import { defined } from "#domain/defined.ts";
import type { ActSize } from "#http/approvals/request-size.ts";
import type { Call } from "#http/handler.ts";
import { byNameOf } from "#http/person-names.ts";
import type { approvalRoutes, LargeActView } from "./routes/approvals.ts";

type RuleRequest = Call<(typeof approvalRoutes)["PUT /api/v1/approvals"]>["body"];

/** Returns the size of a change of the rule, or undefined if the change needs no approval. */
export function measureRuleChange(
  { accounting }: Core,
  { amount, people }: RuleRequest,
  by: Actor,
): ActSize | undefined {
  const next = { ...(amount > 0 ? { amount } : {}), ...(people > 0 ? { people } : {}) };
  // A site's only administrator could never get an approval.
  if (accounting.query({ name: "approvers", by }).isAlone) return undefined;
  return isLooserApprovalRule(accounting.query({ name: "approval-rule" }), next)
    ? { kind: "rule", people: 0, rule: next }
    : undefined;
}

export const toRuleView = (rule: ApprovalRule) => ({ amount: 0, people: 0, ...rule });

const judgeOf = ({ judge = "", judgeUser }: LargeAct): Actor =>
  signerOf({ by: judge, ...defined({ byUser: judgeUser }) });

export const buildApprovalView = (
  accounting: Core["accounting"],
  act: LargeAct,
  caller: Actor,
  now: number,
): LargeActView => ({
  id: act.id,
  kind: act.kind,
  by: act.by,
  ...byNameOf({ accounting }, requesterOf(act), act.at),
  ...(isSameActor(requesterOf(act), caller) && { own: true }),
  at: act.at,
  until: act.at + approvalTimeoutMs,
  people: act.people,
  state: act.state === "waiting" && !isAwaitingApproval(act, now) ? "expired" : act.state,
  ...defined({
    amount: act.amount,
    judge: act.judge,
    judgeName: byNameOf({ accounting }, judgeOf(act), act.at + approvalTimeoutMs).byName,
    subject: act.subject,
    name: act.user && accounting.query({ name: "user", id: act.user })?.name,
    rule: act.rule && toRuleView(act.rule),
  }),
});
