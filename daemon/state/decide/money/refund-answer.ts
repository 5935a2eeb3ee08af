// Ends a person's request for a refund, and tells them the answer.
import { signatureOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { type ReservationId, refundCommandId, rowId } from "#domain/ids.ts";
import { isGrantExpired, sumOfGrants } from "#domain/money/grant.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import { toPurseFacts } from "#state/money/budgets.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { notifyUserAlways } from "../reports/notifications.ts";
import { findMoneyRow } from "./rows.ts";

interface RefundAnswer {
  readonly by: Actor;
  readonly amount: Money;
  readonly pages?: number;
  /** Set if pages are given back for a job that cost nothing. Otherwise an amount of 0 refuses. */
  readonly granted?: true;
  readonly reason: string;
  readonly title?: string;
}

export const isGranted = ({ amount, granted }: RefundAnswer): boolean => amount > 0 || granted === true;

/** Call it after the refund itself, whose row says which purse got the money. */
export function answerRefundRequest(view: View, request: RefundRequest, answer: RefundAnswer): RefundRequest {
  const { by, amount, pages, granted, reason, title } = answer;
  const reservation = request.reservation as ReservationId;
  const decision = { amount, ...defined({ pages, granted }), reason, ...signatureOf(by), at: view.at };
  const decided: RefundRequest = { ...request, decision };
  view.put(keys.refundRequest(reservation), decided);
  const refund = isGranted(answer) ? findMoneyRow(view, rowId(refundCommandId(reservation), 0)) : undefined;
  const lapsed = sumOfGrants((refund?.grants ?? []).filter((grant) => isGrantExpired(grant, view.today)));
  const facts = {
    decision: isGranted(answer) ? "given" : "refused",
    reason,
    ...(granted ? defined({ pages }) : toPurseFacts(view, refund?.purse)),
    ...(lapsed > 0 && !refund?.purse ? { lapsed } : {}),
  };
  const user = view.get(keys.user(request.user));
  if (user && !user.closed)
    notifyUserAlways(view, user, "refunded", {
      id: `refund ${reservation}`,
      refunded: amount,
      facts,
      ...defined({ title }),
    });
  return decided;
}
