// Removes users who left long ago from the replicated state. Their ledger rows stay, along with a record that
// their account was once used.

import { type CommandId, type PaymentId, rowId, type UserId, userAccount } from "#domain/ids.ts";
import { ownBalance } from "#domain/money/account.ts";
import { checkNoOpenMoney } from "#domain/people/erasure-blockers.ts";
import {
  closedUserRetentionDays,
  daysAfter,
  defaultRetention,
} from "#domain/people/personal-data-retention.ts";
import type { User } from "#domain/people/user.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { bookDueGrants } from "../money/grant-booking.ts";
import { forgetInExtras } from "./erasure-list.ts";

export interface LeaverCommands {
  /**
   * Removes a user who was closed long ago and has no money left. `linked` lists the ids derived for the user
   * from directories or imported lists. If the time of closing is unknown, it is set to now and the user is
   * not removed yet.
   */
  "remove-user": { input: { user: UserId; linked: readonly UserId[] }; answer: { removed: boolean } };
}

export const leaverCommands: CommandTable<LeaverCommands> = {
  "remove-user": { decide: removeUser, ...usualRules.voter("administrator") },
};

const removalActionId = (user: UserId): CommandId => `removed.${user}` as CommandId;

function removeUser(
  command: CommandOf<LeaverCommands, "remove-user">,
  view: View,
): { removed: boolean } | Refusal {
  const { user: id, linked, by } = command;
  const user = view.get(keys.user(id));
  if (!user) return notFound("user", id);
  if (!user.closed || isStillInSource(view, user))
    return refuse("still-in-use", { kind: "user", name: user.login });
  // Reset a missing or future closing time, since a clock that was ahead would delay the removal.
  if (user.closedAt === undefined || user.closedAt > view.at) {
    view.put(keys.user(id), { ...user, closedAt: view.at });
    return { removed: false };
  }
  const days = closedUserRetentionDays({ ...defaultRetention, ...view.get(keys.retention) });
  // Keep erased users, so that they are recognised if a restored backup brings their data back.
  if (view.at < daysAfter(user.closedAt, days) || view.get(keys.erased(id))) return { removed: false };
  // A joined account stays as long as the one to which it leads.
  if (user.joinedTo && view.get(keys.user(user.joinedTo))) return { removed: false };
  const open = checkLeaverSettled(view, user);
  if (open) return open;
  view.deleteExisting(
    keys.user(id),
    keys.account(userAccount(id)),
    keys.quota("user", id),
    keys.payer(id),
    keys.budgetMember(id),
    keys.quotaUsage({ kind: "user", name: id }),
    keys.secondFactor(id),
    keys.messages(id),
    keys.pushAddresses(id),
    keys.taxedCredit(id),
  );
  forgetInExtras(view, user);
  for (const source of linked) if (view.get(keys.linked(source)) === id) view.delete(keys.linked(source));
  // This ledger row identifies the user by id only, since the user's name has already expired from the job
  // history.
  if (!wasRemoved(view, id))
    view.append(removalActionId(id), { kind: "audit", act: "user removed", subject: id, by });
  return { removed: true };
}

/**
 * Expires a closed user's remaining grants. Refuses if any other money of that user is unsettled. The caller
 * supplies the user's `payments`.
 */
export function checkLeaverSettled(
  view: View,
  user: User,
  payments: readonly PaymentId[] = [],
): Refusal | undefined {
  const stored = view.get(keys.account(userAccount(user.id)));
  if (!stored) return undefined;
  const account = bookDueGrants(view, user, stored);
  const open = {
    own: ownBalance(account),
    reserved: account.reserved,
    lent: account.allowances,
    payments: payments.flatMap((id) => view.get(keys.payment(id)) ?? []),
  };
  return checkNoOpenMoney(user.name || user.login || user.id, open, view.at);
}

/** The next sync run would create such a user again. */
const isStillInSource = (view: View, { leavingSince, sources = [] }: User): boolean =>
  leavingSince === undefined && sources.some(({ name }) => view.get(keys.source(name)) !== undefined);

/** Whether this user id was removed earlier. Its account must never be reopened. */
export const wasRemoved = (view: View, user: UserId): boolean =>
  view.get(keys.row(rowId(removalActionId(user), 0))) !== undefined ||
  view.past(removalActionId(user)).length > 0;
