// Holds the payments of a box that came back with a token, and books or dismisses them for an administrator.
// A held payment is in the ledger and in its till's cash book at once, but on the suspense account.
import { defined } from "#domain/defined.ts";
import type { HeldPayment } from "#domain/money/held-payment.ts";
import type { MoneyRow } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { loginOf } from "../users.ts";
import { type MovementRequest, moveCredit } from "./movement.ts";
import { markTaxedCredit, toPaidPart, vatOfPaidPart } from "./vat.ts";

export interface HeldPaymentCommands {
  /** Credits a held payment to the user who paid. `reason` appears on the user's statement. */
  "book-held-payment": { input: { payment: string; reason: string }; answer: { balance: Money } };
  /** Ends the wait of a held payment without crediting anybody. Its amount stays on the suspense account. */
  "dismiss-held-payment": { input: { payment: string; reason: string }; answer: Done };
}

export const heldPaymentCommands: CommandTable<HeldPaymentCommands> = {
  "book-held-payment": {
    decide: bookHeldPayment,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: (command, row) => row.kind === "adjustment" && row.reason === command.reason,
  },
  "dismiss-held-payment": { decide: dismissHeldPayment, ...usualRules.operator("administrator") },
};

type Command<N extends keyof HeldPaymentCommands> = CommandOf<HeldPaymentCommands, N>;

/** Lists a payment as waiting, and returns the VAT for its row on the suspense account. */
export function holdPayment(view: View, payment: HeldPayment): Pick<MoneyRow, "vat"> {
  const part = toPaidPart(view, payment.amount);
  view.put(keys.heldPayment(payment.id), { ...payment, ...part });
  return vatOfPaidPart(part);
}

/** Removes a held payment from the list. The same transaction decides it, so it is decided once. */
export function takeHeldPayment(view: View, id: string): HeldPayment | Refusal {
  const held = view.get(keys.heldPayment(id));
  if (!held) return refuse("payment-not-held");
  view.delete(keys.heldPayment(id));
  return held;
}

function bookHeldPayment(command: Command<"book-held-payment">, view: View): { balance: Money } | Refusal {
  const held = takeHeldPayment(view, command.payment);
  if (isRefusal(held)) return held;
  return creditHeldPayment(command, view, held);
}

/** Credits a payment from the suspense account. It bore its VAT when it was taken. */
export function creditHeldPayment(
  command: Omit<MovementRequest, "user" | "amount">,
  view: View,
  {
    user,
    amount,
    permille,
    corrects,
  }: Pick<HeldPayment, "user" | "amount" | "permille"> & Pick<MoneyRow, "corrects">,
): { balance: Money } | Refusal {
  return moveCredit({ ...command, user, amount }, view, {
    movement: "held-payment",
    names: { ...markTaxedCredit(view, user, { amount, ...defined({ permille }) }), ...defined({ corrects }) },
    takingsLimit: "any",
  });
}

function dismissHeldPayment(command: Command<"dismiss-held-payment">, view: View): Done | Refusal {
  if (command.reason.trim() === "") return badInput("reason", "too-short", { n: 1 });
  const held = takeHeldPayment(view, command.payment);
  if (isRefusal(held)) return held;
  const login = loginOf(view, held.user);
  appendAuditRow(view, command, "held payment dismissed", login, held.receipt ?? held.id, command.reason);
  return done;
}
