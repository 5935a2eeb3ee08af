// API keys. Each gives one program access to the API, limited to the key's scopes.
import type { UserId } from "../ids.ts";
import type { Role } from "../people/user.ts";

/** Roles that a key can have. Head of department is excluded because that role belongs to a person. */
export const roleScopes = [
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
  /** Who created the key or last took it over: a login, another key, or a program. Empty once erased. */
  readonly by: string;
  /**
   * The people who made the key, directly or through other keys, or took it over. The last is its maker, with
   * whose rights it ends. Empty for a key of the box's token or socket. Absent below feature level 3.
   */
  readonly makers?: readonly UserId[];
  /** When its maker's rights end or ended, in ms since 1970. */
  readonly makerEndsAt?: number;
  /** Set if the key outlives its maker's rights, because the box's token or socket took it over. */
  readonly ofBox?: true;
  /** Set if its maker had already left when the cluster reached feature level 3. Such a key has ended. */
  readonly orphaned?: true;
  /** The people who could act as its maker when the key was made. */
  readonly setBy?: Readonly<Record<string, number>>;
  /** When the key expires, in ms since 1970. */
  readonly endsAt?: number;
  /** Last use, to the hour. */
  readonly seenAt?: number;
}

export const maxApiKeys = 500;
/** Prefix of every key's token, so that secret scanners can recognise a leaked one. */
export const keyPrefix = "quoin_";

/** Whether a key has reached its own end, or the end of its maker's rights. */
export const isKeyExpired = (
  { endsAt, makerEndsAt, orphaned }: Pick<ApiKey, "endsAt" | "makerEndsAt" | "orphaned">,
  at: number,
): boolean => orphaned ?? [endsAt, makerEndsAt].some((end) => end !== undefined && at >= end);

/** Returns the user with whose rights a key ends, if there is one. */
export const makerOf = ({ makers, ofBox, orphaned }: ApiKey): UserId | undefined =>
  ofBox || orphaned ? undefined : makers?.at(-1);

/** Says whether a key works, or why not. */
export function keyStateOf(key: ApiKey, at: number): "works" | "expired" | "ended" {
  if (key.endsAt !== undefined && at >= key.endsAt) return "expired";
  return isKeyExpired(key, at) ? "ended" : "works";
}
