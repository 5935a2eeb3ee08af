// Payments on the web: contracts with providers, and payments that are begun, credited, and taken back by their provider.
import { type Account, post } from "../../domain/account.ts";
import { changeReversed, completePayment, reversalRound } from "../../domain/booked-payment.ts";
import { defined } from "../../domain/defined.ts";
import {
  type ContractName,
  creditOf,
  type PaymentId,
  reversalOf,
  rowId,
  userAccount,
  type UserId,
} from "../../domain/ids.ts";
import type { MoneyRow } from "../../domain/ledger.ts";
import { type Money, money } from "../../domain/money.ts";
import { contraAccountOf, movements } from "../../domain/movement.ts";
import { findingId, uncreditedKinds } from "../../domain/payment-finding.ts";
import type { Payment, PaymentContract, PaymentState } from "../../domain/payment.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import { levelOf, reinstatementsFrom } from "../levels.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { withoutEmpty } from "./emptied.ts";
import { accountNow } from "./grants.ts";
import { contraLeg, customerLeg, whose } from "./legs.ts";
import { forgetLack } from "./notifications.ts";
import { type EarlierRows, isSameMovement } from "./repeat.ts";
import { taxPayment, taxReversal } from "./vat.ts";
import { isStale, nextVersion } from "./versions.ts";
import { reclaimWriteOff } from "./write-offs.ts";

export interface PaymentCommands {
  /** Adds or changes a contract with a provider of payments. `secrets`: sealed, by the provider's fields; those not given stay. */
  "set-payment-contract": {
    input: {
      contract: Pick<PaymentContract, "name" | "provider"> &
        Partial<Omit<PaymentContract, "offered"> & { offered: boolean }>;
      secrets?: Readonly<Record<string, string>>;
    } & SeenVersion;
    answer: PaymentContract;
  };
  "remove-payment-contract": { input: { contract: ContractName }; answer: { done: true } };
  "begin-payment": { input: { payment: Payment }; answer: Payment };
  /** Records what the provider says of a payment that it does not call paid. A credited one stays as it is. */
  "change-payment": {
    input: { payment: PaymentId; change: Partial<Omit<Payment, "id" | "user" | "amount" | "mode">> };
    answer: Payment;
  };
  /** Credits a payment, once, under the id that follows from it (`creditOf`). */
  "credit-payment": {
    input: { payment: PaymentId; user: UserId; amount: Money; reason: string };
    answer: { balance: Money };
  };
  /**
   * The provider took money back: `total` of this payment in all. What is spent already is owed. A lower total than before gives credit
   * back, under the id of the next round (`reversalRound`). Without an id it books nothing, and is refused unless `total` is booked.
   * `after`: the payment's `confirmations` before the provider was asked. An act that a later confirmation has overtaken is refused.
   */
  "reverse-payment": {
    input: { payment: PaymentId; user: UserId; total: Money; reason: string; after?: number };
    answer: { balance: Money };
  };
}

export const paymentCommands: CommandTable<PaymentCommands> = {
  "set-payment-contract": {
    decide: setPaymentContract,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "remove-payment-contract": {
    decide: removePaymentContract,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "begin-payment": {
    decide: beginPayment,
    level: 2,
    // A voter speaks to the provider, and checks what it answers.
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "change-payment": {
    decide: changePayment,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "credit-payment": {
    decide: creditPayment,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "top-up", command.amount),
  },
  "reverse-payment": {
    decide: reversePayment,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: (command, row) => isSameMovement(command, row, "adjustment"),
  },
};

type Command<N extends keyof PaymentCommands> = CommandOf<PaymentCommands, N>;

const done = { done: true } as const;

/** Adds or changes a contract with a payment provider. Its secrets are a record of their own. */
function setPaymentContract(command: Command<"set-payment-contract">, view: View): PaymentContract | Refusal {
  const { contract, secrets } = command;
  const { name } = contract;
  const before = view.get(keys.contract(name));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "contract", name });
  const merged = {
    mode: "test",
    fields: {},
    amounts: [],
    ...before,
    ...contract,
    version: nextVersion(before),
    changedAt: view.at,
  };
  const after = withoutEmpty<PaymentContract>(merged, ["fields", "amounts"]);
  view.put(keys.contract(name), after);
  if (secrets) view.put(keys.contractSecrets(name), { ...view.get(keys.contractSecrets(name)), ...secrets });
  const fields = [
    ...Object.keys(contract).filter((field) => field !== "name"),
    ...Object.keys(secrets ?? {}),
  ];
  audit(
    view,
    command,
    before ? "payment contract changed" : "payment contract added",
    name,
    fields.join(", "),
  );
  return after;
}

/** Removes a contract with a payment provider, and its secrets. */
function removePaymentContract(command: Command<"remove-payment-contract">, view: View): { done: true } {
  const { contract } = command;
  if (!view.get(keys.contract(contract))) return done;
  view.delete(keys.contract(contract));
  if (view.get(keys.contractSecrets(contract))) view.delete(keys.contractSecrets(contract));
  audit(view, command, "payment contract removed", contract);
  return done;
}

const noPayment = (name: string): Refusal => refuse("no-such-thing", { kind: "payment", name });
const noPayer = (name: UserId): Refusal => refuse("no-such-thing", { kind: "user", name });

/** Records an open payment under an existing contract. A repeated request answers the same payment, also once it is credited. */
function beginPayment({ payment, by }: Command<"begin-payment">, view: View): Payment | Refusal {
  const before = view.get(keys.payment(payment.id)) ?? view.get(keys.paid(payment.user, payment.id));
  if (before) return before;
  if (!view.get(keys.contract(payment.contract))) return refuse("payment-off");
  // An erasure relies on it that no payment begins after the closing. Boxes only record those that a restore has lost.
  if (by.kind !== "box" && view.get(keys.user(payment.user))?.closed) return refuse("account-closed");
  view.put(keys.payment(payment.id), payment);
  return payment;
}

const isEnded = (state: PaymentState): boolean => state !== "open" && state !== "pending";

/** Only a trial becomes paid here: real money is credited. */
function changePayment(
  { payment: id, change }: Command<"change-payment">,
  view: View,
  { at }: Stamp,
): Payment | Refusal {
  const before = view.get(keys.payment(id));
  if (!before || (change.state === "paid" && before.mode === "live")) return noPayment(id);
  const { page, ...after } = { ...before, ...change };
  const changed: Payment = isEnded(after.state)
    ? { endedAt: at, ...after }
    : { ...after, ...defined({ page }) };
  view.put(keys.payment(id), changed);
  return changed;
}

/** Credits a live payment to its user, once, and moves it from the open ones to the paid ones. */
export function creditPayment(
  command: Command<"credit-payment">,
  view: View,
  { at }: Stamp,
): { balance: Money } | Refusal {
  const { id, payment: payed, user: who, amount, reason, by } = command;
  const user = view.get(keys.user(who));
  const account = view.get(keys.account(userAccount(who)));
  if (!user || !account || user.erasedAt !== undefined) return noPayer(who);
  // Credited before its receipt was trimmed.
  if (view.get(keys.paid(who, payed))) return { balance: account.balance };
  const payment = view.get(keys.payment(payed));
  const isIt = payment?.user === who && payment.amount === amount && payment.mode === "live";
  if (!payment || !isIt || id !== creditOf(payed)) return noPayment(payed);
  const after = post(accountNow(view, user, account), amount);
  view.put(keys.account(account.id), after);
  forgetLack(view, who);
  const provider = { contract: payment.contract, ...defined({ reference: payment.reference }) };
  const vat = taxPayment(view, who, amount);
  appendMovement(view, {
    id,
    by,
    reason,
    user,
    after,
    amount,
    movement: "online-payment",
    payment: payed,
    provider,
    ...vat,
  });
  for (const kind of uncreditedKinds) dropFinding(view, findingId(payed, kind));
  const { page: _page, doubt: _doubt, reported: _reported, settledAt: _settledAt, ...rest } = payment;
  view.delete(keys.payment(payed));
  view.put(keys.paid(who, payed), { ...rest, state: "paid", endedAt: at });
  return { balance: after.balance };
}

/** Deletes a finding, if it is there. */
export function dropFinding(view: View, id: string): void {
  if (!view.get(keys.paymentFinding(id))) return;
  view.delete(keys.paymentFinding(id));
  view.put(keys.paymentFindingCount, Math.max(0, (view.get(keys.paymentFindingCount) ?? 0) - 1));
}

/**
 * Takes back what a provider reversed of a payment, even into debt. `total` is all reversed so far: only the difference is booked. A
 * payment that the store has forgotten is read from the ledger, with its earlier reversals.
 */
export function reversePayment(
  command: Command<"reverse-payment">,
  view: View,
  _stamp: Stamp,
  past: EarlierRows,
): { balance: Money } | Refusal {
  const { id, payment: payed, user: who, total, reason, by } = command;
  const payment = completePayment(payed, view.get(keys.paid(who, payed)), past);
  if (payment?.user !== who) return noPayment(payed);
  const user = view.get(keys.user(who));
  const account = view.get(keys.account(userAccount(who)));
  if (id === undefined)
    return confirmReversed(view, payment, total) ?? { balance: account?.balance ?? money(0) };
  if (!user || !account || user.erasedAt !== undefined) return noPayer(who);
  if (total > payment.amount)
    return refuse("bad-input", { field: "amount", detail: "most-money", total: payment.amount });
  const amount = money(total - (payment.reversed ?? 0));
  // A lower total under the current round's id is an old report.
  if (amount <= 0 && id === reversalOf(payed, total, payment.reinstatements))
    return { balance: account.balance };
  const isBelowFloor = total < (by.kind === "box" ? (payment.reversedByHand ?? 0) : 0);
  const isOvertaken = command.after !== undefined && command.after < (payment.confirmations ?? 0);
  if (id !== reversalOf(payed, total, reversalRound(payment, total)) || isBelowFloor || isOvertaken)
    return refuse("changed-meanwhile", { kind: "payment", name: payed });
  if (amount < 0 && levelOf(view.get(keys.meta)) < reinstatementsFrom) return refuse("upgrade-under-way");
  const before = accountNow(view, user, account);
  const after = post(before, money(-amount), "own");
  view.put(keys.account(account.id), after);
  const vat = taxReversal(
    view,
    { user: who, payment: rowId(creditOf(payed), 0), before: payment.reversed ?? 0, after: total },
    past,
  );
  appendMovement(view, {
    id,
    by,
    reason,
    user,
    after,
    amount: money(-amount),
    movement: "chargeback",
    payment: payed,
    ...vat,
  });
  view.put(keys.paid(who, payed), {
    ...payment,
    ...changeReversed(payment, total, by.kind !== "box"),
    reversedAt: view.at,
  });
  if (amount < 0) forgetLack(view, who);
  return {
    balance: reclaimWriteOff(view, user, { before, after, causedAt: payment.reversedAt ?? payment.at })
      .balance,
  };
}

/** Refuses unless `total` is booked. Reversals that are still on their way were made of older answers, and count no more. */
function confirmReversed(view: View, payment: Payment, total: Money): Refusal | undefined {
  if (total !== (payment.reversed ?? 0))
    return refuse("changed-meanwhile", { kind: "payment", name: payment.id });
  if (levelOf(view.get(keys.meta)) >= reinstatementsFrom)
    view.put(keys.paid(payment.user, payment.id), {
      ...payment,
      confirmations: (payment.confirmations ?? 0) + 1,
    });
  return undefined;
}

interface MovementOfPayment
  extends Required<Pick<MoneyRow, "by" | "reason" | "payment">>,
    Pick<MoneyRow, "vat" | "provider"> {
  readonly movement: "online-payment" | "chargeback";
  readonly id: string;
  readonly user: User;
  readonly after: Account;
  readonly amount: Money;
}

function appendMovement(
  view: View,
  { id, by, reason, user, after, amount, movement, payment, vat, provider }: MovementOfPayment,
): void {
  const legs = [customerLeg(after, amount), contraLeg(contraAccountOf({ movement }), amount)];
  const { kind, means } = movements[movement];
  view.append(id, { kind, by, reason, legs, means, payment, ...defined({ vat, provider }), ...whose(user) });
}
