// API keys: each opens the API to one program, within its scopes.
import type { Role } from "./user.ts";

/** Roles that a key can have. A head of a department is a person. */
const roleScopes = [
  "administrator",
  "operator",
  "cashier",
  "technician",
  "auditor",
] as const satisfies readonly Role[];
/** `read`: whatever can be seen, changing nothing. `counting`: for computers that tell what they print by themselves. */
export const keyScopes = ["read", "people", "jobs", "money", "counting", ...roleScopes] as const;
export type KeyScope = (typeof keyScopes)[number];

export interface ApiKey {
  readonly name: string;
  /** Hash of the token, which is shown once and never kept. */
  readonly hash: string;
  readonly scopes: readonly KeyScope[];
  readonly createdAt: number;
  /** Login of its maker. */
  readonly by: string;
  /** Opens nothing from then on, ms since 1970. */
  readonly endsAt?: number;
  /** Last use, to the hour. */
  readonly seenAt?: number;
}

export const mostKeys = 100;
/** Tokens of keys begin with this, so that scanners for leaked secrets know them. */
export const keyPrefix = "quoin_";

/** Author of what a key's holder does. No login has a colon. */
const actorPrefix = "key:";
/** Name under which the acts of an API key are recorded. */
export const actorOfKey = (name: string): string => `${actorPrefix}${name}`;
/** Name of the API key behind an actor's name. undefined: the actor is no key. */
export const keyOfActor = (actor: string): string | undefined =>
  actor.startsWith(actorPrefix) ? actor.slice(actorPrefix.length) : undefined;

/** Says whether a key has expired at this time; one without an end never does. */
export const isKeyOver = ({ endsAt }: Pick<ApiKey, "endsAt">, at: number): boolean =>
  endsAt !== undefined && at >= endsAt;
