// Decides commands for credentials: cards, codes, sessions and personal queue URIs. Card numbers and codes
// arrive only as keyed hashes.

import { isUser } from "#domain/access/actor.ts";
import { uniteRights } from "#domain/access/credential-trust.ts";
import { newCodeDigits, requiredCodeDigits } from "#domain/access/sign-in-code-length.ts";
import { defined } from "#domain/defined.ts";
import type { QueueName, UserId } from "#domain/ids.ts";
import { withRevoked } from "#domain/people/revoked-credentials.ts";
import { isCardValid, type User } from "#domain/people/user.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { notifyAndMail } from "../reports/notifications.ts";
import { findOpenUser } from "../users.ts";
import { findOwnRights, findSetter } from "./setter-rights.ts";

interface Revocation {
  /** Set if the card or code that ends is not revoked, so that a list or a source may give it again. */
  mayReturn?: true;
}

export interface CredentialCommands {
  /**
   * Adds a card to a user. `index` is the keyed hash of the normalised card number, in the form
   * `<keyversion>.<hmac>` (`daemon/runtime/crypto/secrets.ts`). `ends` is its last characters, for display.
   * After `endsAt` the card is invalid and can be given to another user. `replace` removes the user's other cards.
   */
  "add-card": {
    input: { user: UserId; index: string; ends?: string; endsAt?: number; replace?: true };
    answer: User;
  };
  "remove-card": { input: { user: UserId; index: string } & Revocation; answer: User };
  "set-code": { input: { user: UserId; index: string; digits: number } & Revocation; answer: User };
  /** Removes a user's code. Refused if they have a different code by now. */
  "remove-code": { input: { user: UserId; index: string }; answer: User };
  "add-queue-token": {
    input: { user: UserId; hash: string; queue: QueueName; device?: string };
    answer: Done;
  };
  "remove-queue-token": { input: { user: UserId; hash: string }; answer: Done };
  /**
   * Vouches for cards and personal addresses of a user, so that they open whatever a credential would that the
   * sender set now. Those that are no longer the user's are skipped.
   */
  "confirm-credentials": {
    input: { user: UserId; cards: readonly string[]; tokens: readonly string[] };
    answer: User;
  };
}

export const credentialCommands: CommandTable<CredentialCommands> = {
  "add-card": { decide: addCard, ...usualRules.person("cards.change") },
  "remove-card": { decide: removeCard, ...usualRules.person("cards.change") },
  "set-code": { decide: setCode, ...usualRules.person("cards.change") },
  "remove-code": { decide: removeCode, ...usualRules.person("cards.change") },
  "add-queue-token": { decide: addQueueToken, ...usualRules.person("people.change") },
  "remove-queue-token": { decide: removeQueueToken, ...usualRules.person("people.change") },
  "confirm-credentials": {
    decide: confirmCredentials,
    ...usualRules.person("cards.change"),
    repeat: "idempotent",
  },
};

type Command<N extends keyof CredentialCommands> = CommandOf<CredentialCommands, N>;

/** Maximum cards per user. Users normally have two, but a lost card stays listed until it is removed. */
export const maxCards = 8;
export const hasMaxCards = (cards: readonly string[]): boolean => cards.length >= maxCards;

/**
 * Gives a card to a user, or changes its expiry. Another user's card is refused while it is valid, and
 * reassigned once it has expired.
 */
export function addCard(command: Command<"add-card">, view: View): User | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const { index, ends, endsAt } = command;
  const holder = view.get(keys.card(index));
  const isOwn = holder?.user === user.id;
  if (holder && !isOwn && isCardValid(holder, view.at)) return refuse("card-taken");
  const replaced = command.replace ? user.cards.filter((card) => card !== index) : [];
  if (isOwn && holder.endsAt === endsAt && replaced.length === 0) return user;
  if (holder && !isOwn) detachExpiredCard(view, holder.user, index);
  const kept = user.cards.filter((card) => !replaced.includes(card));
  if (!isOwn && hasMaxCards(kept)) return badInput("card", "too-many", { n: maxCards });
  const isNews = replaced.length > 0 || (!isOwn && isCardNews(view, user, command));
  const changed = withRevoked({ ...user, cards: isOwn ? kept : [...kept, index] }, replaced);
  view.put(keys.user(user.id), changed);
  for (const card of replaced) {
    view.delete(keys.card(card));
    appendAuditRow(view, command, "card removed", user.login);
  }
  const { endsAt: _former, ...existingCard } = isOwn ? holder : {};
  view.put(keys.card(index), {
    ...existingCard,
    user: user.id,
    addedAt: view.at,
    ...defined({ ends, endsAt }),
  });
  appendAuditRow(view, command, "card added", user.login);
  if (isNews && ends !== undefined) {
    const facts = { newCard: ends, ...(replaced.length > 0 ? { replaced: replaced.length } : {}) };
    notifyAndMail(view, user, "info", { id: `new-card.${view.at}`, facts });
  }
  return changed;
}

/** Cards that a desk or a list gives to a person within this time count as their first ones. */
const firstCardsMs = 60 * 60_000;

/** A person is notified of every card but the first ones that the staff hand to them. */
const isCardNews = (view: View, user: User, { by }: Command<"add-card">): boolean =>
  (by.kind === "user" && isUser(by, user)) || hasEarlierCard(view, user);

export const hasEarlierCard = (view: View, user: User): boolean =>
  user.cards.some((card) => (view.get(keys.card(card))?.addedAt ?? 0) < view.at - firstCardsMs);

function detachExpiredCard(view: View, id: User["id"], index: string): void {
  const holder = view.get(keys.user(id));
  if (holder) view.put(keys.user(id), { ...holder, cards: holder.cards.filter((card) => card !== index) });
}

function removeCard(command: Command<"remove-card">, view: View): User | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  if (!user.cards.includes(command.index)) return notFound("card", user.login);
  const cards = user.cards.filter((card) => card !== command.index);
  const changed = withRevoked({ ...user, cards }, command.mayReturn ? [] : [command.index]);
  view.put(keys.user(user.id), changed);
  view.delete(keys.card(command.index));
  appendAuditRow(view, command, "card removed", user.login);
  return changed;
}

/**
 * A code that another user already has gets the same refusal as a code that is too short (a request for more
 * digits), so that no other user's code is revealed.
 */
function setCode(command: Command<"set-code">, view: View): User | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const holder = view.get(keys.code(command.index));
  const users = view.get(keys.userCount) ?? 0;
  const requiredDigits = newCodeDigits(users);
  if (holder?.user === user.id && command.digits >= requiredCodeDigits(users)) return user;
  if (holder || command.digits < requiredDigits)
    return refuse("code-refused", { digits: Math.max(requiredDigits, command.digits + 1) });
  if (user.code !== undefined) view.delete(keys.code(user.code));
  const ended = user.code === undefined || command.mayReturn ? [] : [user.code];
  const changed = withRevoked({ ...user, code: command.index }, ended);
  view.put(keys.user(user.id), changed);
  view.put(keys.code(command.index), { user: user.id, digits: command.digits });
  appendAuditRow(view, command, "code set", user.login);
  return changed;
}

function removeCode(command: Command<"remove-code">, view: View): User | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  if (user.code !== command.index) return notFound("code", user.login);
  const { code, ...changed } = user;
  view.put(keys.user(user.id), changed);
  view.delete(keys.code(code));
  appendAuditRow(view, command, "code removed", user.login);
  return changed;
}

function addQueueToken(command: Command<"add-queue-token">, view: View): Done | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const { hash: id, queue, device } = command;
  if (!view.get(keys.queue(queue))) return notFound("queue", queue);
  view.put(keys.token(id), { id, user: user.id, queue, ...defined({ device }), createdAt: view.at });
  appendAuditRow(view, command, "personal queue made", user.login);
  return done;
}

/** Another user's is refused as unknown. */
function removeQueueToken(command: Command<"remove-queue-token">, view: View): Done | Refusal {
  const token = view.get(keys.token(command.hash));
  if (token?.user !== command.user) return notFound("personal queue", "");
  view.delete(keys.token(command.hash));
  appendAuditRow(view, command, "personal queue revoked", token.user);
  return done;
}

function confirmCredentials(command: Command<"confirm-credentials">, view: View): User | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const setter = findSetter(view, command.by, user.id);
  const rights = setter === "self" ? findOwnRights(view, user.id) : setter;
  let isChanged = false;
  for (const key of [...command.cards.map(keys.card), ...command.tokens.map(keys.token)]) {
    const record = view.get(key);
    if (record?.user !== user.id || !record.setWith) continue;
    const { setWith: former, ...rest } = record;
    const setWith = uniteRights(former, rights);
    if (JSON.stringify(setWith) === JSON.stringify(uniteRights(former, former))) continue;
    view.put(key, { ...rest, ...defined({ setWith }) });
    isChanged = true;
  }
  if (isChanged) appendAuditRow(view, command, "credentials confirmed", user.login);
  // Whoever set the password could be the one who confirms.
  return isChanged || setter !== "self" || rights === undefined ? user : refuse("confirmation-too-weak");
}
