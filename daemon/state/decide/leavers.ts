// People who left long ago leave the state. Their rows stay in the ledger, which also remembers that their account was used.
import { ownBalance } from "../../domain/account.ts";
import { type CommandId, type PaymentId, rowId, userAccount, type UserId } from "../../domain/ids.ts";
import { refusesOpenMoney } from "../../domain/open-money.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { daysAfter, daysOfLeavers, defaultRetention } from "../../domain/retention.ts";
import type { User } from "../../domain/user.ts";
import { type Key, keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { accountNow } from "./grants.ts";
import type { EarlierRows } from "./repeat.ts";

export interface LeaverCommands {
  /**
   * Removes a person without money who was closed long ago. `linked`: ids by which their sources know them. One whose time of closing is not known is
   * given today's, and stays.
   */
  "remove-user": { input: { user: UserId; linked: readonly UserId[] }; answer: { removed: boolean } };
}

export const leaverCommands: CommandTable<LeaverCommands> = {
  "remove-user": {
    decide: removeUser,
    level: 2,
    observer: "voter",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof LeaverCommands> = CommandOf<LeaverCommands, N>;

const removalOf = (user: UserId): CommandId => `removed.${user}` as CommandId;

/** Removes a closed user and their account once the retention is over. Refused while money is left, or a source still has them. */
function removeUser(
  command: Command<"remove-user">,
  view: View,
  { at }: Stamp,
  past: EarlierRows,
): { removed: boolean } | Refusal {
  const { user: id, linked, by } = command;
  const user = view.get(keys.user(id));
  if (!user) return refuse("no-such-thing", { kind: "user", name: id });
  if (!user.closed || isStillInSource(view, user))
    return refuse("still-in-use", { kind: "user", name: user.login });
  // A clock that was ahead would keep them for as long.
  if (user.closedAt === undefined || user.closedAt > at) {
    view.put(keys.user(id), { ...user, closedAt: at });
    return { removed: false };
  }
  const days = daysOfLeavers({ ...defaultRetention, ...view.get(keys.retention) });
  // A restored backup may bring an erased person back, who is known by this record.
  if (at < daysAfter(user.closedAt, days) || view.get(keys.erased(id))) return { removed: false };
  const open = refusesLeaver(view, user);
  if (open) return open;
  const theirs: readonly Key[] = [
    keys.user(id),
    keys.account(userAccount(id)),
    keys.quota("user", id),
    keys.quotaUsage({ kind: "user", name: id }),
    keys.secondFactor(id),
    keys.messages(id),
    keys.pushAddresses(id),
    keys.taxedCredit(id),
  ];
  for (const key of theirs) if (view.get(key) !== undefined) view.delete(key);
  for (const source of linked) if (view.get(keys.linked(source)) === id) view.delete(keys.linked(source));
  // The row names them by their id: their name has left the history of jobs.
  if (!wasRemoved(view, id, past))
    view.append(removalOf(id), { kind: "audit", act: "user removed", subject: id, by });
  return { removed: true };
}

/** Books the end of a closed user's last grants, and refuses while other money of theirs is open. `payments`: theirs, as the asker knows. */
export function refusesLeaver(
  view: View,
  user: User,
  payments: readonly PaymentId[] = [],
): Refusal | undefined {
  const stored = view.get(keys.account(userAccount(user.id)));
  if (!stored) return undefined;
  const account = accountNow(view, user, stored);
  const open = {
    own: ownBalance(account),
    reserved: account.reserved,
    lent: account.allowances,
    payments: payments.flatMap((id) => view.get(keys.payment(id)) ?? []),
  };
  return refusesOpenMoney(user.name || user.login || user.id, open, view.at);
}

/** Closed here while a directory or list still has them: removed, they would come back with its next run. */
const isStillInSource = (view: View, { leavingSince, sources = [] }: User): boolean =>
  leavingSince === undefined && sources.some(({ name }) => view.get(keys.source(name)) !== undefined);

/** Says whether the account of this user was in use before: it is never opened again. */
export const wasRemoved = (view: View, user: UserId, past: EarlierRows): boolean =>
  view.get(keys.row(rowId(removalOf(user), 0))) !== undefined || past(removalOf(user)).length > 0;
