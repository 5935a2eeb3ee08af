// Makes and updates the accounts of a library's patrons.
import type { UserId } from "#domain/ids.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { patronOf } from "#domain/people/patron.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { type CommandOf, type CommandTable, usualRules } from "#state/decide/command-table.ts";
import { nextVersion } from "#state/decide/optimistic-locking.ts";
import { createUser, setLogins, unlinkPatron } from "#state/decide/people/people.ts";
import { appendAuditRow } from "#state/decide/reports/audit.ts";
import { userOfLogin } from "#state/decide/users.ts";
import { withMemberships } from "#state/people/service-groups.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { isOwnNewCard, isSamePatron, type PatronFacts } from "../rules/patron-facts.ts";

export interface PatronCommands {
  /**
   * Stores what the library system says of a patron. `user` is the id for their account if they have none yet.
   * `card` is the barcode's index, if it was entered as a card here.
   */
  "record-patron": { input: { user: UserId; card?: string } & PatronFacts; answer: User };
}

export const patronCommands: CommandTable<PatronCommands> = {
  // Only a voter asks the library system.
  "record-patron": { decide: recordPatron, ...usualRules.voter("administrator") },
};

/** The library gives groups as an untrusted sign-in service does. No such service has a space in its name. */
const groupGiver = { name: "library system" };

function recordPatron(command: CommandOf<PatronCommands>, view: View): User | Refusal {
  const { patron, displayName, card } = command;
  const login = normalizeLogin(patron.barcode);
  const known = findAccount(view, login, command) ?? findCardHolder(view, command);
  const before =
    known ??
    createUser({ user: command.user, login, displayName: displayName || patron.barcode }, view, {
      limited: true,
    });
  if (isRefusal(before)) return before;
  // Left among the cards, the barcode would sign in without a PIN once it has been replaced in its turn.
  if (card !== undefined && before.cards.includes(card)) view.delete(keys.card(card));
  const changed = {
    ...before,
    cards: before.cards.filter((each) => each !== card),
    login,
    name: displayName || before.name,
    patron,
    version: nextVersion(known && before),
  };
  const groups = patron.category === undefined ? [] : [patron.category];
  const user = setLogins(view, before, withMemberships(view, groupGiver, changed, { groups }));
  view.put(keys.user(user.id), user);
  if (before.patron?.number?.subject !== patron.number?.subject) unlinkPatron(view, before);
  if (patron.number) view.put(keys.linked(patron.number.subject), user.id);
  appendAuditRow(view, command, known ? "user changed" : "user added", login);
  return user;
}

/** Finds the account at which the desk has entered a replacement card. */
function findCardHolder(view: View, command: CommandOf<PatronCommands>): User | undefined {
  const entered = command.card === undefined ? undefined : view.get(keys.card(command.card));
  const holder = entered && view.get(keys.user(entered.user));
  return holder && patronOf(holder) && isOwnNewCard(holder, command) ? holder : undefined;
}

/** Finds the account by the barcode, or for a replaced card by the system's own number. */
function findAccount(view: View, login: string, facts: PatronFacts): User | Refusal | undefined {
  if (view.get(keys.namesakes(login))) return refuse("patron-taken");
  const { number } = facts.patron;
  const linked = number && view.get(keys.linked(number.subject));
  const user = userOfLogin(view, login) ?? (linked && view.get(keys.user(linked)));
  if (!user || (user.closed && user.erasedAt !== undefined)) return undefined;
  if (user.closed) return refuse("account-closed");
  return patronOf(user) && isSamePatron(user, facts) ? user : refuse("patron-taken");
}
