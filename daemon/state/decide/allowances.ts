// Allowances of boxes: granted and recalled here, used and given back only as their journals say.
import { type Account, left, owing } from "../../domain/account.ts";
import { type Allowance, grantOf, openAllowance, outstanding } from "../../domain/allowance.ts";
import { type AccountId, type BoxId, ownerOf } from "../../domain/ids.ts";
import { type Money, money, zero } from "../../domain/money.ts";
import { isQuotaAccount, type QuotaAccount, quotaGrantOf } from "../../domain/quota.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keys } from "../keys.ts";
import { quotaAccountAt } from "../quotas.ts";
import type { Stamp, View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { accountNow } from "./grants.ts";
import { saveQuotaAccount } from "./quota-counts.ts";

export interface AllowanceCommands {
  /** Sets credit aside for a box where its user is; `wanted`: the price of their jobs that wait there. */
  "grant-allowance": { input: { box: BoxId; account: AccountId; wanted: Money }; answer: { granted: Money } };
  /** The box is to give back what it has not spent. */
  "recall-allowance": { input: { box: BoxId; account: AccountId }; answer: { done: true } };
}

export const allowanceCommands: CommandTable<AllowanceCommands> = {
  "grant-allowance": {
    decide: grantAllowance,
    level: 1,
    observer: "itself",
    permission: "none",
    offline: "never",
    repeat: "idempotent",
  },
  "recall-allowance": {
    decide: recallAllowance,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "never",
    repeat: "idempotent",
  },
};

type Command<N extends keyof AllowanceCommands> = CommandOf<AllowanceCommands, N>;

/** Grants an allowance to a box while its user is there. What was recalled is given back before more is granted. */
function grantAllowance(
  command: Command<"grant-allowance">,
  view: View,
  stamp: Stamp,
): { granted: Money } | Refusal {
  const { box, account: id, wanted } = command;
  if (box !== stamp.box) return refuse("account-authorization-failed");
  const record = current(view, { box, account: id, epoch: epochOf(view, box) });
  const account = isQuotaAccount(id) ? quotaAccountAt(view, view.today, id) : accountOfUser(view, id);
  if (!account) return refuse("no-such-thing", { kind: "user", name: id });
  if (!account.limited || record?.recalled) return { granted: zero };
  const there = record ? outstanding(record) : zero;
  const free = money(Math.max(0, left(account)));
  const granted = isQuotaAccount(id)
    ? quotaGrantOf(account, { free, there })
    : grantOf({ free, there, wanted });
  if (granted === 0) return { granted };
  const before = record ?? openAllowance(box, id, epochOf(view, box), stamp.at);
  view.put(keys.allowance(box, id), { ...before, granted: money(before.granted + granted), at: stamp.at });
  const after = { ...account, allowances: money(account.allowances + granted) };
  if (isQuotaAccount(id)) saveQuotaAccount(view, after as QuotaAccount);
  else view.put(keys.account(id), after);
  return { granted };
}

function accountOfUser(view: View, id: AccountId): Account | undefined {
  const user = view.get(keys.user(ownerOf(id)));
  const account = view.get(keys.account(id));
  return user && account ? accountNow(view, user, account) : account;
}

/** Asks a box to give an allowance back: only the box knows what of it is unspent. */
function recallAllowance({ box, account }: Command<"recall-allowance">, view: View): { done: true } {
  const record = current(view, { box, account, epoch: epochOf(view, box) });
  if (record && outstanding(record) > 0 && !record.recalled)
    view.put(keys.allowance(box, account), { ...record, recalled: true });
  return { done: true };
}

/** Current epoch of a box; 1 where none is recorded. */
export const epochOf = (view: View, box: BoxId): number => view.get(keys.epoch(box))?.epoch ?? 1;

interface AllowanceKey {
  readonly box: BoxId;
  readonly account: AccountId;
  readonly epoch: number;
}

/** The record of this epoch. One of an epoch that is over goes, and what it held belongs to the account again. */
export function current(view: View, { box, account, epoch }: AllowanceKey): Allowance | undefined {
  const record = view.get(keys.allowance(box, account));
  if (!record || record.epoch >= epoch) return record;
  release(view, record);
  return undefined;
}

/** Deletes an allowance, and frees in its account what was still set aside. */
export function release(view: View, record: Allowance): void {
  const account = view.get(keys.account(record.account));
  if (account)
    view.put(keys.account(account.id), {
      ...account,
      allowances: money(account.allowances - outstanding(record)),
    });
  view.delete(keys.allowance(record.box, record.account));
}

interface AllowanceChange extends AllowanceKey {
  readonly amount: Money;
  readonly as: "spent" | "returned";
}

/**
 * Books what a box spent or gave back: its counters are taken as they are. Where less is set aside than it reports, because a grant was
 * lost with a restored store, the rest counts as granted now; the caller sees in the account what it can bear.
 */
export function use(view: View, { amount, as, ...place }: AllowanceChange): void {
  const record = current(view, place) ?? openAllowance(place.box, place.account, place.epoch, view.at);
  const account = view.get(keys.account(place.account));
  if (!account || record.epoch !== place.epoch) return;
  const short = Math.max(0, amount - outstanding(record));
  const { recalled, ...rest } = record;
  const after = { ...rest, [as]: money(rest[as] + amount), granted: money(rest.granted + short) };
  const stillRecalled = recalled && as !== "returned" && outstanding(after) > 0;
  view.put(keys.allowance(place.box, place.account), stillRecalled ? { ...after, recalled } : after);
  const freed = { ...account, allowances: money(account.allowances - (amount - short)) };
  if (amount > short)
    view.put(keys.account(account.id), as === "returned" ? owing(freed, freed.owed ?? 0) : freed);
}

/** Sets aside a payment at a box that was cut off: the user may have spent it there already. */
export function keepThere(view: View, { amount, ...place }: AllowanceKey & { readonly amount: Money }): void {
  const record = current(view, place) ?? openAllowance(place.box, place.account, place.epoch, view.at);
  const account = view.get(keys.account(place.account));
  if (!account || record.epoch !== place.epoch) return;
  view.put(keys.allowance(place.box, place.account), { ...record, paidIn: money(record.paidIn + amount) });
  // The payment paid a debt, but the box may spend it: the debt can come back.
  view.put(
    keys.account(account.id),
    owing({ ...account, allowances: money(account.allowances + amount) }, (account.owed ?? 0) + amount),
  );
}
