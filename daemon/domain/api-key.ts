// API keys. Each gives one program access to the API, limited to the key's scopes.
import type { Role } from "./user.ts";

/** Roles that a key can have. Head of department is excluded because that role belongs to a person. */
const roleScopes = [
  "administrator",
  "operator",
  "cashier",
  "technician",
  "auditor",
] as const satisfies readonly Role[];
/**
 * The scopes that an API key can have. `read` allows viewing everything but changing nothing. `counting` is
 * for computers that print directly to a printer and report those jobs.
 */
export const keyScopes = ["read", "people", "jobs", "money", "counting", ...roleScopes] as const;
export type KeyScope = (typeof keyScopes)[number];

export interface ApiKey {
  readonly name: string;
  /** Hash of the token, which is shown once and never kept. */
  readonly hash: string;
  readonly scopes: readonly KeyScope[];
  readonly createdAt: number;
  /** Login of the user who created the key. */
  readonly by: string;
  /** When the key expires, in ms since 1970. */
  readonly endsAt?: number;
  /** Last use, to the hour. */
  readonly seenAt?: number;
}

export const maxApiKeys = 100;
/** Prefix of every key's token, so that secret scanners can recognise a leaked one. */
export const keyPrefix = "quoin_";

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

/** Whether a key has expired at this time. A key without `endsAt` never expires. */
export const isKeyExpired = ({ endsAt }: Pick<ApiKey, "endsAt">, at: number): boolean =>
  endsAt !== undefined && at >= endsAt;
