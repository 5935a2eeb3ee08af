// Grants and recalls allowances. What a box spends or returns of one is booked only from its journal.

import {
  type Allowance,
  computeAllowanceIncrease,
  openAllowance,
  outstandingAllowance,
} from "#domain/boxes/offline-allowance.ts";
import { type AccountId, type BoxId, ownerOf } from "#domain/ids.ts";
import { isBudgetAccount } from "#domain/limits/purse.ts";
import { isQuotaAccount, type QuotaAccount } from "#domain/limits/quota.ts";
import { type Account, withOwedAmount } from "#domain/money/account.ts";
import { listSlices } from "#domain/money/copier-slice.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import { quotaAccountAt } from "#state/limits/remaining-quota.ts";
import { readPurseOfAccount } from "#state/money/purse-funds.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { bookDueRefill } from "../limits/budget-booking.ts";
import { saveQuotaAccount } from "../limits/quota-counts.ts";
import { bookDueGrants } from "../money/grant-booking.ts";

export interface AllowanceCommands {
  /** Adds to the allowance of the box that a user is at. `wanted` is the price of their held jobs. */
  "grant-allowance": { input: { box: BoxId; account: AccountId; wanted: Money }; answer: { granted: Money } };
  /** Asks a box to return what is unspent of its allowance. */
  "recall-allowance": { input: { box: BoxId; account: AccountId }; answer: Done };
}

export const allowanceCommands: CommandTable<AllowanceCommands> = {
  "grant-allowance": { decide: grantAllowance, ...usualRules.ownBox("none"), repeat: "idempotent" },
  "recall-allowance": {
    decide: recallAllowance,
    ...usualRules.anyBox("none"),
    repeat: "idempotent",
  },
};

type Command<N extends keyof AllowanceCommands> = CommandOf<AllowanceCommands, N>;

/** A box whose allowance was recalled must return it before it gets more. */
function grantAllowance(command: Command<"grant-allowance">, view: View): { granted: Money } | Refusal {
  const { box, account: id, wanted } = command;
  if (box !== view.box) return refuse("account-authorization-failed");
  const record = getCurrentAllowance(view, { box, account: id, epoch: epochOf(view, box) });
  const account = isQuotaAccount(id) ? quotaAccountAt(view, view.today, id) : accountOfPurse(view, id);
  if (!account) return notFound("user", id);
  if (!account.limited || record?.recalled) return { granted: zero };
  const there = record ? outstandingAllowance(record) : zero;
  const copiedElsewhere = totalAmount(listSlices(account, view.at).filter((slice) => slice.box !== box));
  const payable = isQuotaAccount(id) ? account : readPurseOfAccount(view, id)?.payable;
  const granted = payable ? computeAllowanceIncrease(payable, { there, wanted, copiedElsewhere }) : zero;
  if (granted === 0) return { granted };
  const before = record ?? openAllowance(box, id, epochOf(view, box), view.at);
  view.put(keys.allowance(box, id), { ...before, granted: money(before.granted + granted), at: view.at });
  const after = { ...account, allowances: money(account.allowances + granted) };
  if (isQuotaAccount(id)) saveQuotaAccount(view, after as QuotaAccount);
  else view.put(keys.account(id), after);
  return { granted };
}

function accountOfPurse(view: View, id: AccountId): Account | undefined {
  if (isBudgetAccount(id)) return bookDueRefill(view, id);
  const user = view.get(keys.user(ownerOf(id)));
  const account = view.get(keys.account(id));
  return user && account ? bookDueGrants(view, user, account) : account;
}

/** Only marks the allowance. The box must return it, because only that box knows how much is unspent. */
function recallAllowance({ box, account }: Command<"recall-allowance">, view: View): Done {
  const record = getCurrentAllowance(view, { box, account, epoch: epochOf(view, box) });
  if (record && outstandingAllowance(record) > 0 && !record.recalled)
    view.put(keys.allowance(box, account), { ...record, recalled: true });
  return done;
}

export const epochOf = (view: View, box: BoxId): number => view.get(keys.epoch(box))?.epoch ?? 1;

interface AllowanceKey {
  readonly box: BoxId;
  readonly account: AccountId;
  readonly epoch: number;
}

/** Returns a box's allowance in the given epoch. One from an earlier epoch is released. */
function getCurrentAllowance(view: View, { box, account, epoch }: AllowanceKey): Allowance | undefined {
  const record = view.get(keys.allowance(box, account));
  if (!record || record.epoch >= epoch) return record;
  releaseAllowance(view, record);
  return undefined;
}

/** Deletes an allowance, and makes its unspent part available again. */
export function releaseAllowance(view: View, record: Allowance): void {
  const account = view.get(keys.account(record.account));
  if (account)
    view.put(keys.account(account.id), {
      ...account,
      allowances: money(account.allowances - outstandingAllowance(record)),
    });
  view.delete(keys.allowance(record.box, record.account));
}

interface AllowanceChange extends AllowanceKey {
  readonly amount: Money;
  readonly as: "spent" | "returned";
}

/**
 * Books what a box spent or returned, and trusts its numbers. After a restore the recorded allowance can be
 * smaller than the one that the box used, and is then raised. The caller checks that the account covers that.
 */
export function bookAllowanceUse(view: View, { amount, as, ...key }: AllowanceChange): void {
  const record = getCurrentAllowance(view, key) ?? openAllowance(key.box, key.account, key.epoch, view.at);
  const account = view.get(keys.account(key.account));
  if (!account || record.epoch !== key.epoch) return;
  const shortfall = Math.max(0, amount - outstandingAllowance(record));
  const { recalled, ...rest } = record;
  const after = { ...rest, [as]: money(rest[as] + amount), granted: money(rest.granted + shortfall) };
  const stillRecalled = recalled && as !== "returned" && outstandingAllowance(after) > 0;
  view.put(keys.allowance(key.box, key.account), stillRecalled ? { ...after, recalled } : after);
  const freed = { ...account, allowances: money(account.allowances - (amount - shortfall)) };
  if (amount > shortfall)
    view.put(keys.account(account.id), as === "returned" ? withOwedAmount(freed, freed.owed ?? 0) : freed);
}

/** A payment that a cut-off box took joins its allowance, because the user may have spent it there. */
export function addPaymentToAllowance(
  view: View,
  { amount, ...key }: AllowanceKey & { readonly amount: Money },
): void {
  const record = getCurrentAllowance(view, key) ?? openAllowance(key.box, key.account, key.epoch, view.at);
  const account = view.get(keys.account(key.account));
  if (!account || record.epoch !== key.epoch) return;
  view.put(keys.allowance(key.box, key.account), { ...record, paidIn: money(record.paidIn + amount) });
  // The payment might have been used to pay off a debt. The same money is now set aside for the box, so it
  // cannot also cover that debt. The user owes the amount again.
  view.put(
    keys.account(account.id),
    withOwedAmount(
      { ...account, allowances: money(account.allowances + amount) },
      (account.owed ?? 0) + amount,
    ),
  );
}
