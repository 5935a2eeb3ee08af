// Handlers for large operations that need a second administrator's approval.

import type { Core } from "../../../core.ts";
import {
  type ApprovalRule,
  approvalTimeoutMs,
  isAwaitingApproval,
  isLooserApprovalRule,
  type LargeAct,
} from "../../../domain/approval.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { approvalRoutes, LargeActView } from "../routes/approvals.ts";

export const approvalHandlers: Handlers<typeof approvalRoutes> = {
  "GET /api/v1/approvals": ({ accounting, clock }) => ({
    rule: toRuleView(accounting.query({ name: "approval-rule" })),
    acts: accounting
      .query({ name: "large-acts" })
      .map((act) => buildApprovalView(accounting, act, clock.now())),
  }),

  "PUT /api/v1/approvals": {
    measure: ({ accounting }, { body: { amount, people } }) => {
      const next = { ...(amount > 0 ? { amount } : {}), ...(people > 0 ? { people } : {}) };
      // Relaxing the approval rule always needs a second administrator's approval.
      return isLooserApprovalRule(accounting.query({ name: "approval-rule" }), next)
        ? { kind: "rule", people: 0, rule: next }
        : undefined;
    },
    handle: async ({ accounting }, { body, by }) => {
      const rule = await accounting.execute({ name: "set-approval-rule", by, rule: body });
      return isRefusal(rule) ? rule : toRuleView(rule);
    },
  },

  "POST /api/v1/approvals/{act}": async ({ accounting, clock }, { params, body, by }) => {
    const judged = await accounting.execute({
      name: "judge-act",
      by,
      act: params.act,
      approved: body.approved,
    });
    return isRefusal(judged) ? judged : buildApprovalView(accounting, judged, clock.now());
  },
};

const toRuleView = ({ amount = 0, people = 0 }: Partial<Record<keyof ApprovalRule, number>>) => ({
  amount,
  people,
});

const buildApprovalView = (accounting: Core["accounting"], act: LargeAct, now: number): LargeActView => ({
  id: act.id,
  kind: act.kind,
  by: act.by,
  at: act.at,
  until: act.at + approvalTimeoutMs,
  people: act.people,
  state: act.state === "waiting" && !isAwaitingApproval(act, now) ? "expired" : act.state,
  ...defined({
    amount: act.amount,
    judge: act.judge,
    name: act.user && accounting.query({ name: "user", id: act.user })?.name,
    rule: act.rule && toRuleView(act.rule),
  }),
});
