// Decides users' refund requests. Approving one refunds the charge in the same transaction.
import { defined } from "#domain/defined.ts";
import { type OrderId, type ReservationId, refundCommandId, type UserId } from "#domain/ids.ts";
import type { Money } from "#domain/money/money.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { isInLedger, storeIdempotencyRecord } from "../repeated-commands.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { type RefundCommands, refundCharge } from "./refund.ts";
import { answerRefundRequest, isGranted } from "./refund-answer.ts";

export interface RefundRequestCommands {
  "request-refund": {
    input: { user: UserId; request: Omit<RefundRequest, "at" | "decision" | "user"> };
    answer: RefundRequest;
  };
  /**
   * Decides a user's refund request. An `amount` of 0 rejects the request. If `granted` is also set, the
   * request is accepted instead, and only pages are refunded, no money. `title` is the document's title, for
   * the message to its owner.
   */
  "decide-refund": {
    input: {
      user: UserId;
      reservation: ReservationId;
      amount: Money;
      pages?: number;
      colorPages?: number;
      reason: string;
      title?: string;
      granted?: true;
      order?: OrderId;
    };
    answer: RefundRequest;
  };
}

export const refundRequestCommands: CommandTable<RefundRequestCommands> = {
  "request-refund": { decide: requestRefund, ...usualRules.person("administrator") },
  "decide-refund": { decide: decideRefund, ...usualRules.operator("money.refund") },
};

type Command<N extends keyof RefundRequestCommands> = CommandOf<RefundRequestCommands, N>;

/** A repeat returns the same request until it is decided. */
function requestRefund({ user, request }: Command<"request-refund">, view: View): RefundRequest | Refusal {
  const before = view.get(keys.refundRequest(request.reservation));
  if (before) return before.user === user && !before.decision ? before : refuse("refunded-before");
  const pending: RefundRequest = { ...request, user, at: view.at };
  view.put(keys.refundRequest(request.reservation), pending);
  return pending;
}

function decideRefund(command: Command<"decide-refund">, view: View): RefundRequest | Refusal {
  const { user: id, reservation, amount, pages, reason, order, by } = command;
  const request = view.get(keys.refundRequest(reservation));
  const user = view.get(keys.user(id));
  if (!user || request?.user !== id) return notFound("refund request", reservation);
  if (request.decision) return refuse("refunded-before");
  if (reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  if (isGranted(command)) {
    const size = defined({ pages, colorPages: command.colorPages, order });
    const refundCommand: CommandOf<RefundCommands, "refund"> = {
      name: "refund",
      by,
      id: refundCommandId(reservation),
      user: id,
      reservation,
      amount,
      reason,
      ...size,
    };
    const refused = refundOnce(refundCommand, view);
    if (refused) return refused;
  }
  if (!isGranted(command)) appendAuditRow(view, command, "refund refused", user.login, undefined, reason);
  return answerRefundRequest(view, request, command);
}

/**
 * Refunds a charge, unless it was already refunded after the user asked. Stores the outcome under the
 * refund's command id, as the `refund` command does, so that the charge cannot be refunded twice.
 */
function refundOnce(command: CommandOf<RefundCommands, "refund">, view: View): Refusal | undefined {
  const id = refundCommandId(command.reservation);
  if (view.get(keys.receipt(id)) || isInLedger(view, id)) return refuse("refunded-before");
  const outcome = refundCharge(command, view);
  if (isRefusal(outcome)) return outcome;
  storeIdempotencyRecord(view, id, command, outcome);
  return undefined;
}
