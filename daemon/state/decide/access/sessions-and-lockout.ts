// Browser sessions, and the failed attempts that lock a sign-in.

import { isMailedLink, passwordMarkOf } from "#domain/access/session-lifetime.ts";
import {
  countOf,
  isUserLock,
  type LockKind,
  listUserCounts,
  type TryCount,
  withFailedAttempt,
  withoutAttempts,
} from "#domain/access/sign-in-lockout.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { isAdministrator, isUserActive } from "#domain/people/user.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { isObserverBox } from "../boxes/observers.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { findOpenUser } from "../users.ts";
import { consumeSignIn } from "./sign-in-providers.ts";

export interface SignInCommands {
  /** At the per-user session limit, the session that the caller names as `oldest` is ended. */
  /** `signIn` is the identity provider's response that authenticates the user. It opens only one session. */
  "open-session": {
    input: {
      user: UserId;
      hash: string;
      address: string;
      agent: string;
      ownDevice?: boolean;
      /** The password that a cut-off box checked. If it was replaced meanwhile, the cluster drops the session. */
      passwordMark?: string;
      oldest?: string;
      signIn?: string;
    };
    answer: Done;
  };
  "see-session": { input: { hash: string }; answer: Done };
  "end-session": { input: { hash: string }; answer: Done };
  /** Ends the named sessions of a user, at an administrator's request. */
  "sign-out-user": { input: { user: UserId; sessions: readonly string[] }; answer: Done };
  /**
   * Counts a failed sign-in attempt against each rate-limited subject, such as the user or the box. The
   * command must be committed before the client gets its response.
   */
  "count-wrong-try": {
    input: { subjects: readonly TryCount[] };
    answer: Done;
  };
  /** Clears a subject's failed attempts, or only those with `mark`. */
  "forgive-tries": { input: { subject: string; mark?: string }; answer: Done };
  /** Clears all of a user's failed attempts, at an administrator's request. */
  "unlock-user": { input: { user: UserId }; answer: Done };
  /** Clears the failed attempts of a terminal, box, scanner or address, at an administrator's request. */
  "unlock-place": { input: { kind: LockKind; place: string }; answer: Done };
}

export const signInCommands: CommandTable<SignInCommands> = {
  "open-session": {
    decide: openSession,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "by-id",
  },
  "see-session": {
    decide: seeSession,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "idempotent",
  },
  "end-session": {
    decide: endSession,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "idempotent",
  },
  "sign-out-user": { decide: signOutUser, ...usualRules.operator("people.change") },
  "count-wrong-try": {
    decide: countFailedAttempt,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "by-id",
  },
  "forgive-tries": {
    decide: forgiveAttempts,
    observer: "nothing",
    permission: "none",
    offline: "journal-sign-in",
    repeat: "idempotent",
  },
  "unlock-user": { decide: unlockUser, ...usualRules.operator("people.change") },
  "unlock-place": { decide: unlockPlace, ...usualRules.operator("administrator") },
};

type Command<N extends keyof SignInCommands> = CommandOf<SignInCommands, N>;

const maxUserAgentLength = 200;

/** The caller has already verified the credentials and counted failed attempts. */
export function openSession(command: Command<"open-session">, view: View): Done | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user || !isUserActive(user, view.at)) return refuse("account-closed");
  if ((command.passwordMark ?? passwordMarkOf(user)) !== passwordMarkOf(user))
    return refuse("sign-in-failed");
  const { hash: id, address, agent, ownDevice, oldest, signIn } = command;
  const origin = signIn === undefined ? {} : consumeSignIn(view, signIn, { user: user.id, at: view.at });
  if ("refused" in origin) return origin;
  if (oldest !== undefined && view.get(keys.session(oldest))?.user === user.id)
    view.delete(keys.session(oldest));
  const sessionFields = {
    createdAt: view.at,
    seenAt: view.at,
    address,
    agent: agent.slice(0, maxUserAgentLength),
    ...defined({ ownDevice }),
  };
  // Every box can derive a visitor's mailed link, so a voter would have nothing more to check.
  const visit = user.visit === undefined ? undefined : view.get(keys.session(user.visit));
  const isUnchecked = isObserverBox(view) && !(visit && isMailedLink(visit));
  const validity = {
    ...defined({ returns: user.returns }),
    ...(isUnchecked ? { onlyAt: view.box } : {}),
  };
  view.put(keys.session(id), { id, user: user.id, ...sessionFields, ...origin, ...validity });
  if (isAdministrator(user)) appendAuditRow(view, command, "signed in", user.login, address);
  return done;
}

export function seeSession({ hash: id }: Command<"see-session">, view: View): Done {
  const session = view.get(keys.session(id));
  // A use that is reported late, after an outage, does not hide a later one at another box.
  const isOutdated = session && view.stamp.bookedAt !== undefined && view.at < session.seenAt;
  if (session && !isOutdated) view.put(keys.session(id), { ...session, seenAt: view.at });
  return done;
}

export function endSession({ hash: id }: Command<"end-session">, view: View): Done {
  view.deleteExisting(keys.session(id));
  return done;
}

function signOutUser(command: Command<"sign-out-user">, view: View): Done | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const open = command.sessions.filter((id) => view.get(keys.session(id))?.user === user.id);
  for (const id of open) view.delete(keys.session(id));
  if (open.length > 0) appendAuditRow(view, command, "user signed out", user.login);
  return done;
}

export function countFailedAttempt(command: Command<"count-wrong-try">, view: View): Done {
  const { at, bookedAt: now = at } = view.stamp;
  for (const count of command.subjects) {
    const { subject, limit } = count;
    const lock = withFailedAttempt(view.get(keys.lock(subject)), limit, now, { ...count, at });
    if (lock.tries.length > 0) view.put(keys.lock(subject), { ...lock, subject });
  }
  return done;
}

/** A successful sign-in that is reported late, after an outage, clears only the failures that preceded it. */
export function forgiveAttempts(command: Command<"forgive-tries">, view: View): Done {
  const key = keys.lock(command.subject);
  const lock = view.get(key);
  if (!lock) return done;
  const upTo = view.stamp.bookedAt === undefined ? Number.POSITIVE_INFINITY : view.at;
  const left = withoutAttempts(lock, upTo, command.mark);
  if (left) view.put(key, left);
  else view.delete(key);
  return done;
}

function unlockUser(command: Command<"unlock-user">, view: View): Done | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const stored = listUserCounts(user.id).filter(({ subject }) => view.get(keys.lock(subject)));
  for (const { subject } of stored) view.delete(keys.lock(subject));
  if (stored.length > 0) appendAuditRow(view, command, "user unlocked", user.login);
  return done;
}

function unlockPlace(command: Command<"unlock-place">, view: View): Done | Refusal {
  const { kind, place } = command;
  const key = keys.lock(countOf(kind, place).subject);
  if (isUserLock(kind) || !view.get(key)) return notFound("lock", place);
  view.delete(key);
  appendAuditRow(view, command, "lock lifted", place, kind);
  return done;
}
