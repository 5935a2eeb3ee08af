// Browser sessions, and the wrong tries that lock a sign-in.
import { defined } from "../../domain/defined.ts";
import type { UserId } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { afterWrongTry, isAdministrator, isPresent, type TryLimit } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { openUser } from "./credentials.ts";
import { observes } from "./observers.ts";
import { useSignIn } from "./sign-in-providers.ts";

export interface SignInCommands {
  /** Beyond the most of one person the `oldest` the caller saw ends. */
  /** `signIn`: the provider's answer that proves the user. It opens one session. */
  "open-session": {
    input: { user: UserId; hash: string; address: string; agent: string; oldest?: string; signIn?: string };
    answer: { done: true };
  };
  "see-session": { input: { hash: string }; answer: { done: true } };
  "end-session": { input: { hash: string }; answer: { done: true } };
  /** Counts a wrong try against each subject before the answer leaves. */
  "count-wrong-try": {
    input: { subjects: readonly { subject: string; limit: TryLimit }[] };
    answer: { done: true };
  };
  "forgive-tries": { input: { subject: string }; answer: { done: true } };
}

export const signInCommands: CommandTable<SignInCommands> = {
  "open-session": {
    decide: openSession,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "by-id",
  },
  "see-session": {
    decide: seeSession,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "idempotent",
  },
  "end-session": {
    decide: endSession,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "idempotent",
  },
  "count-wrong-try": {
    decide: countWrongTry,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "by-id",
  },
  "forgive-tries": {
    decide: forgiveTries,
    level: 1,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "idempotent",
  },
};

type Command<N extends keyof SignInCommands> = CommandOf<SignInCommands, N>;

const done = { done: true } as const;

const longestAgent = 200;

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

/** Counts a wrong try in the lock of each subject. */
export function countWrongTry(command: Command<"count-wrong-try">, view: View, stamp: Stamp): { done: true } {
  for (const { subject, limit } of command.subjects) {
    view.put(keys.lock(subject), afterWrongTry(view.get(keys.lock(subject)), limit, stamp.at));
  }
  return done;
}

/** Forgets the wrong tries of a subject, which unlocks it. */
export function forgiveTries(command: Command<"forgive-tries">, view: View): { done: true } {
  if (view.get(keys.lock(command.subject))) view.delete(keys.lock(command.subject));
  return done;
}
