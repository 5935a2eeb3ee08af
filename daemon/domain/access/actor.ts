// Identifies who acts. A person is told by their id, since a login can change or pass to somebody else.
import { defined } from "../defined.ts";
import type { UserId } from "../ids.ts";

/** A person acting for themselves (`user`) or as staff (`operator`), a program or key (`operator`), or a box. */
export interface Actor {
  readonly kind: "user" | "operator" | "box";
  /** For showing: the person's login at the time, or the name of the program, key or box. */
  readonly name: string;
  /** The person. What version 0.5 or an earlier one wrote has only their login. */
  readonly user?: UserId;
}

interface Person {
  readonly id: UserId;
  readonly login: string;
}

export const actorOfUser = (kind: "user" | "operator", { id, login }: Person): Actor => ({
  kind,
  name: login,
  user: id,
});

/** The socket, the box's token and the backup, which have all permissions. */
const trustedProgramNames = ["cli", "api", "backup"] as const;
export const programNames = [...trustedProgramNames, "kiosk", "anonymous"] as const;

const isAmong = (names: readonly string[], { kind, name, user }: Actor): boolean =>
  kind === "operator" && user === undefined && names.includes(name);

export const isPerson = (by: Actor): boolean => by.kind === "user" || by.user !== undefined;
/** A person whose login is a program's name is no program. */
export const isProgram = (by: Actor): boolean => isAmong(programNames, by);
export const isTrustedProgram = (by: Actor): boolean => isAmong(trustedProgramNames, by);

/**
 * Prefix of the name under which an API key's actions are recorded. It cannot clash with a login, because
 * logins have no colon.
 */
const actorPrefix = "key:";
/** Returns the actor name under which an API key's actions are recorded. */
export const actorOfKey = (name: string): string => `${actorPrefix}${name}`;
/** Returns the API key's name from an actor name, or undefined if the actor is not a key. */
export const keyOfActor = (actor: string): string | undefined =>
  actor.startsWith(actorPrefix) ? actor.slice(actorPrefix.length) : undefined;

/** Returns the name of the API key that acts, if it is one. */
export const keyNameOf = ({ kind, name, user }: Actor): string | undefined =>
  kind === "operator" && user === undefined ? keyOfActor(name) : undefined;

/** Reads old data: returns the login of a person who is given without their id. */
export function bareLoginOf(by: Actor): string | undefined {
  const isPerson = by.kind !== "box" && !isProgram(by) && keyNameOf(by) === undefined;
  return isPerson && by.user === undefined && by.name !== "" ? by.name : undefined;
}

/** Whether this very person acts. */
export const isUser = (by: Actor, user: Person | undefined): boolean =>
  user !== undefined && (by.user === undefined ? bareLoginOf(by) === user.login : by.user === user.id);

/** Whether two actors are the same person, or else the same program, key or box. */
export function isSameActor(a: Actor, b: Actor): boolean {
  if (a.user !== undefined) return isUser(b, { id: a.user, login: a.name });
  return b.user === undefined ? a.name === b.name : isSameActor(b, a);
}

/** A text by which a box tells its callers apart in memory. */
export const identityOf = ({ name, user }: Actor): string => user ?? name;

/**
 * The name under which a caller's idempotency keys count. It is a person's login, so that a retry is recognised
 * by a box of any version, unless they would share their keys with a program.
 */
export const callerNameOf = (by: Actor): string =>
  isProgram({ kind: "operator", name: by.name }) ? identityOf(by) : by.name;

/** Whether `by` may undo an action of `author`. Operators may undo any action, others only their own. */
export const mayUndo = (author: Actor, by: Actor): boolean =>
  by.kind === "operator" || (author.kind === by.kind && isSameActor(author, by));

/** The operator who made a record, as the record holds them. */
export interface Signed {
  /** The actor's `name`. Empty once erased. */
  readonly by: string;
  readonly byUser?: string;
}

export const signatureOf = ({ name, user }: Actor): Signed => ({ by: name, ...defined({ byUser: user }) });

export const signerOf = ({ by, byUser }: Signed): Actor => ({
  kind: "operator",
  name: by,
  ...defined({ user: byUser as UserId | undefined }),
});
