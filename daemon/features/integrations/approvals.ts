// Measures changes of the approval rule, and presents the rule and the operations that it holds back.
import type { Core } from "#core.ts";
import {
  type ApprovalRule,
  approvalTimeoutMs,
  isAwaitingApproval,
  isLooserApprovalRule,
  type LargeAct,
} from "#domain/access/approval.ts";
import { defined } from "#domain/defined.ts";
import type { ActSize } from "#http/approvals/request-size.ts";
import type { Call } from "#http/handler.ts";
import { byNameOf, findNameByLogin } from "#http/person-names.ts";
import type { approvalRoutes, LargeActView } from "./routes/approvals.ts";

type RuleRequest = Call<(typeof approvalRoutes)["PUT /api/v1/approvals"]>["body"];

/** Returns the size of a change of the rule, or undefined if the change needs no approval. */
export function measureRuleChange(
  { accounting }: Core,
  { amount, people }: RuleRequest,
  actor: string,
): ActSize | undefined {
  const next = { ...(amount > 0 ? { amount } : {}), ...(people > 0 ? { people } : {}) };
  // A site's only administrator could never get an approval.
  if (accounting.query({ name: "approvers", actor }).isAlone) return undefined;
  return isLooserApprovalRule(accounting.query({ name: "approval-rule" }), next)
    ? { kind: "rule", people: 0, rule: next }
    : undefined;
}

export const toRuleView = ({ amount = 0, people = 0 }: Partial<Record<keyof ApprovalRule, number>>) => ({
  amount,
  people,
});

export const buildApprovalView = (
  accounting: Core["accounting"],
  act: LargeAct,
  now: number,
): LargeActView => ({
  id: act.id,
  kind: act.kind,
  by: act.by,
  ...byNameOf({ accounting }, act),
  at: act.at,
  until: act.at + approvalTimeoutMs,
  people: act.people,
  state: act.state === "waiting" && !isAwaitingApproval(act, now) ? "expired" : act.state,
  ...defined({
    amount: act.amount,
    judge: act.judge,
    judgeName: findNameByLogin({ accounting }, act.judge, act.at + approvalTimeoutMs),
    subject: act.subject,
    name: act.user && accounting.query({ name: "user", id: act.user })?.name,
    rule: act.rule && toRuleView(act.rule),
  }),
});
