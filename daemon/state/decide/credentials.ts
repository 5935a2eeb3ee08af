// Credentials: cards, codes, personal queue URIs. Numbers and codes arrive here only as keyed hashes.
import { defined } from "../../domain/defined.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import {
  codeDigits,
  codeDigitsToSet,
  isAdministrator,
  isCardValid,
  isPresent,
  type User,
} from "../../domain/user.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import { levelOf, profiledFrom } from "../levels.ts";
import type { Stamp, View } from "../view.ts";
import { observes } from "./authority.ts";
import { useSignIn } from "./providers.ts";
import { audit } from "./users.ts";

const done = { done: true } as const;
/** The sixteen fields of a user show two; a lost one stays listed until removed. */
const mostCards = 8;
/** Says whether a user has as many cards as one may have. */
export const isFull = (cards: readonly string[]): boolean => cards.length >= mostCards;
const longestAgent = 200;

const openUser = (view: View, id: User["id"]): User | Refusal => {
  const user = view.get(keys.user(id));
  return user && !user.closed ? user : refuse("no-such-thing", { kind: "user", name: id });
};

/** Gives a card to a user, or changes its end. Another user's card is refused while it is valid, and taken from them afterwards. */
export function addCard(command: Command<"add-card">, view: View, stamp: Stamp): User | Refusal {
  const user = openUser(view, command.user);
  if ("refused" in user) return user;
  const { index, ends, endsAt } = command;
  if (endsAt !== undefined && levelOf(view.get(keys.meta)) < profiledFrom) return refuse("upgrade-under-way");
  const holder = view.get(keys.card(index));
  const isOwn = holder?.user === user.id;
  if (holder && !isOwn && isCardValid(holder, stamp.at)) return refuse("card-taken");
  if (isOwn && holder.endsAt === endsAt) return user;
  if (holder && !isOwn) takeBack(view, holder.user, index);
  if (!isOwn && isFull(user.cards))
    return refuse("bad-input", { field: "card", detail: "too-many", n: mostCards });
  const changed: User = isOwn ? user : { ...user, cards: [...user.cards, index] };
  view.put(keys.user(user.id), changed);
  const { endsAt: _former, ...kept } = isOwn ? holder : {};
  view.put(keys.card(index), {
    ...kept,
    user: user.id,
    addedAt: stamp.at,
    ...defined({ ends, endsAt }),
  });
  audit(view, command, "card added", user.login);
  return changed;
}

/** A card that was lent and whose time is over leaves its last holder. */
function takeBack(view: View, id: User["id"], index: string): void {
  const holder = view.get(keys.user(id));
  if (holder) view.put(keys.user(id), { ...holder, cards: holder.cards.filter((card) => card !== index) });
}

/** Takes a card from a user; its number is free again. */
export function removeCard(command: Command<"remove-card">, view: View): User | Refusal {
  const user = openUser(view, command.user);
  if ("refused" in user) return user;
  if (!user.cards.includes(command.index)) return refuse("no-such-thing", { kind: "card", name: user.login });
  const changed: User = { ...user, cards: user.cards.filter((card) => card !== command.index) };
  view.put(keys.user(user.id), changed);
  view.delete(keys.card(command.index));
  audit(view, command, "card removed", user.login);
  return changed;
}

/**
 * A code too short or already taken is refused in the same words, so that it reveals no other user's code: the digits asked for are always
 * more than were given.
 */
export function setCode(command: Command<"set-code">, view: View): User | Refusal {
  const user = openUser(view, command.user);
  if ("refused" in user) return user;
  const holder = view.get(keys.code(command.index));
  const users = view.get(keys.userCount) ?? 0;
  const asked = codeDigitsToSet(users);
  if (holder?.user === user.id && command.digits >= codeDigits(users)) return user;
  if (holder || command.digits < asked)
    return refuse("code-refused", { digits: Math.max(asked, command.digits + 1) });
  if (user.code !== undefined) view.delete(keys.code(user.code));
  const changed: User = { ...user, code: command.index };
  view.put(keys.user(user.id), changed);
  view.put(keys.code(command.index), { user: user.id, digits: command.digits });
  audit(view, command, "code set", user.login);
  return changed;
}

/** Takes a user's code away, if it is still the one that the command names. */
export function removeCode(command: Command<"remove-code">, view: View): User | Refusal {
  const user = openUser(view, command.user);
  if ("refused" in user) return user;
  if (user.code !== command.index) return refuse("no-such-thing", { kind: "code", name: user.login });
  const { code, ...changed } = user;
  view.put(keys.user(user.id), changed);
  view.delete(keys.code(code));
  audit(view, command, "code removed", user.login);
  return changed;
}

/** A browser signs in: the proof was made at the door, where tries are counted. */
export function openSession(
  command: Command<"open-session">,
  view: View,
  stamp: Stamp,
): { done: true } | Refusal {
  const user = openUser(view, command.user);
  if ("refused" in user || !isPresent(user, stamp.at)) return refuse("account-closed");
  const { hash: id, address, agent, oldest, signIn } = command;
  const origin = signIn === undefined ? {} : useSignIn(view, signIn, { user: user.id, at: stamp.at });
  if ("refused" in origin) return origin;
  if (oldest !== undefined && view.get(keys.session(oldest))?.user === user.id)
    view.delete(keys.session(oldest));
  const seen = { createdAt: stamp.at, seenAt: stamp.at, address, agent: agent.slice(0, longestAgent) };
  const stay = {
    ...defined({ returns: user.returns }),
    ...(observes(view, stamp) ? { onlyAt: stamp.box } : {}),
  };
  view.put(keys.session(id), { id, user: user.id, ...seen, ...origin, ...stay });
  if (isAdministrator(user)) audit(view, command, "signed in", user.login, address);
  return done;
}

/** Records when a browser's session was last used. */
export function seeSession({ hash: id }: Command<"see-session">, view: View, stamp: Stamp): { done: true } {
  const session = view.get(keys.session(id));
  if (session) view.put(keys.session(id), { ...session, seenAt: stamp.at });
  return done;
}

/** Signs a browser out by deleting its session. */
export function endSession({ hash: id }: Command<"end-session">, view: View): { done: true } {
  if (view.get(keys.session(id))) view.delete(keys.session(id));
  return done;
}

/** Binds a screen to a terminal, by the hash of its token. */
export function addScreen(
  command: Command<"add-screen">,
  view: View,
  stamp: Stamp,
): { done: true } | Refusal {
  const { hash: id, terminal } = command;
  if (!view.get(keys.terminal(terminal)))
    return refuse("no-such-thing", { kind: "terminal", name: terminal });
  view.put(keys.screen(id), { id, terminal, createdAt: stamp.at });
  audit(view, command, "screen added", terminal);
  return done;
}

/** Revokes the token of a screen. */
export function removeScreen(command: Command<"remove-screen">, view: View): { done: true } {
  const screen = view.get(keys.screen(command.hash));
  if (!screen) return done;
  view.delete(keys.screen(command.hash));
  audit(view, command, "screen removed", screen.terminal);
  return done;
}

/** Records the token of a user's personal address of a queue, by its hash. */
export function addQueueToken(
  command: Command<"add-queue-token">,
  view: View,
  stamp: Stamp,
): { done: true } | Refusal {
  const user = openUser(view, command.user);
  if ("refused" in user) return user;
  const { hash: id, queue, device } = command;
  if (!view.get(keys.queue(queue))) return refuse("no-such-thing", { kind: "queue", name: queue });
  view.put(keys.token(id), { id, user: user.id, queue, ...defined({ device }), createdAt: stamp.at });
  audit(view, command, "personal queue made", user.login);
  return done;
}

/** Revokes a personal address of a queue. That of another user is refused as unknown. */
export function removeQueueToken(
  command: Command<"remove-queue-token">,
  view: View,
): { done: true } | Refusal {
  const token = view.get(keys.token(command.hash));
  if (token?.user !== command.user) return refuse("no-such-thing", { kind: "personal queue", name: "" });
  view.delete(keys.token(command.hash));
  audit(view, command, "personal queue revoked", token.user);
  return done;
}
