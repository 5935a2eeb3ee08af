// Says who had a login when, for what names a person by login alone: old rows, and the subjects of audit rows.
import { type Actor, bareLoginOf } from "../access/actor.ts";
import { type UserId, uuidTimeOf } from "../ids.ts";
import type { LoginSpan, User } from "./user.ts";

/** Allowed clock difference between the box that created a user's id and the box that wrote a row about them. */
export const maxClockSkewMs = 10 * 60_000;

/** The end of a span that has not ended. */
export const noSpanEnd = Number.MAX_SAFE_INTEGER;

/** Says whether one of these spans has the login at that time. */
export const hadLogin = (spans: readonly LoginSpan[], login: string | undefined, at: number): boolean =>
  spans.some((span) => span.login === login && span.from <= at && at <= span.until);

/** Somebody to search for. Without an id, it is whoever went by a name, be it a program or a key. */
export interface SoughtPerson {
  readonly id?: UserId;
  readonly logins: readonly LoginSpan[];
}

/** Says whether this person acted. An actor whose login has expired is not found by their id either. */
export function hasActed({ id, logins }: SoughtPerson, by: Actor, at: number): boolean {
  if (id === undefined) return hadLogin(logins, by.name, at);
  return by.user ? by.user === id && by.name !== "" : hadLogin(logins, bareLoginOf(by), at);
}

/** An older record does not say since when. Its id may, but one that is derived from a directory does not. */
export const loginStartOf = ({ id, loginSince }: User): number =>
  loginSince ?? Math.max(0, uuidTimeOf(id) - maxClockSkewMs);

const listMainSpans = (user: User, until: number): LoginSpan[] => [
  ...(user.pastLogins ?? []),
  { login: user.login, from: loginStartOf(user), until },
];

/** Lists a user's logins by their own record. A further login may have been their main one in an older record. */
function listOwnSpans(user: User): LoginSpan[] {
  const from = user.pastLogins?.[0]?.from ?? loginStartOf(user);
  const further = (user.logins ?? []).map((login) => ({ login, from, until: noSpanEnd }));
  return [...listMainSpans(user, noSpanEnd), ...further].filter(({ login }) => login !== "");
}

/** Says whether a user got a login by that time. If not, what named the login then meant somebody else. */
export const gotLoginBy = (user: User, login: string, at: number): boolean =>
  listOwnSpans(user).some((span) => span.login === login && span.from <= at);

const lastDayOf = ({ closed, closedAt = 0 }: User): number => (closed ? closedAt : noSpanEnd);

/**
 * Lists when each of a user's logins meant them: after its earlier holder had left, and until the next one got it.
 * `listHolders` finds the users who have or had a login.
 */
export function listLoginSpans(user: User, listHolders: (login: string) => readonly User[]): LoginSpan[] {
  return listOwnSpans(user).map(({ login, from, until }) => {
    const end = Math.min(until, lastDayOf(user));
    const others = listHolders(login)
      .filter(({ id }) => id !== user.id)
      .flatMap((other) => listMainSpans(other, lastDayOf(other)))
      .filter((other) => other.login === login);
    const earlier = others.filter((other) => other.until < end);
    const later = others.filter((other) => other.until >= end);
    return {
      login,
      from: Math.max(from, ...earlier.map((other) => other.until + 1)),
      until: Math.min(until, ...later.map((other) => Math.max(end, other.from - 1))),
    };
  });
}
