// User sources are the LDAP directories, clouds and list files from which users are synchronised regularly. This
// module describes the sources and their synchronisation runs.
import type { BoxId, SourceName, UserId } from "../ids.ts";
import { hourMs } from "../time-units.ts";
import type { PersonProfile } from "./person-fields.ts";
import type { User } from "./user.ts";

export interface Source {
  readonly name: SourceName;
  /** Display name. Defaults to `name`. */
  readonly title?: string;
  readonly kind: "directory" | "cloud" | "list" | "scim";
  /** The source's priority. If several sources know a user, the first one supplies each field. */
  readonly order: number;
  /**
   * Domains that distinguish this source's users from others with the same login, such as `SCHOOL` or
   * `school.example`.
   */
  readonly domains?: readonly string[];
  /**
   * The source's own settings: its address, field mapping and schedule
   * (`daemon/features/directories/sources/`).
   */
  readonly options: Readonly<Record<string, unknown>>;
  /** The password, secret or key for reading the source, encrypted, or its placeholder (`daemon/state/access/voter-secrets.ts`). */
  readonly secret?: string;
  /** The private key of a directory's client certificate, encrypted. */
  readonly sealedKey?: string;
  /** The token with which a client pushes to a SCIM source. */
  readonly token?: ScimToken;
  /** Set while synchronisation is paused. */
  readonly paused?: true;
  readonly version?: number;
}

/** Whether a run of the source can read only what has changed since its marker. */
export const readsChanges = ({ kind }: Source): boolean => kind === "directory" || kind === "cloud";

/** Whether the people of this source have a password there, with which they sign in. */
export const keepsPasswords = (source: Source | undefined): boolean =>
  source !== undefined && source.kind !== "list";

/** A SCIM client says who leaves, so nobody leaves by being absent. */
export const listsEverybody = ({ kind }: Source): boolean => kind !== "scim";

/**
 * The latest synchronisation run of a user source. Every command that a run sends carries the run's number,
 * and commands of older runs are refused.
 */
export interface SourceRun {
  readonly source: SourceName;
  /** Number of this synchronisation run of the user source, counted from 1. */
  readonly run: number;
  /** The box that performs this synchronisation of users. */
  readonly box: BoxId;
  /** True for a full synchronisation of users, false for an incremental one. */
  readonly full: boolean;
  readonly startedAt: number;
  /** When the box last said that the run is still going on. */
  readonly aliveAt?: number;
  /** When the run ended; absent if it is still running or was interrupted. */
  readonly endedAt?: number;
  /** When the last full run completed. */
  readonly fullAt?: number;
  readonly counts?: RunCounts;
  /** Why the run stopped early, as a code from `daemon/features/directories/sources/`. */
  readonly problem?: string;
  /** The certificate, file or server response that the problem concerns. */
  readonly detail?: string;
  /** Number of users whose removal awaits an administrator's confirmation. */
  readonly awaits?: number;
  /** The units that seem renamed and the entries that seem made again, until an operator answers. */
  readonly doubts?: readonly SourceDoubt[];
  /** The directory server's change marker, from which the next incremental synchronisation continues. */
  readonly marker?: string;
  /** How many users left in recent days, for the safeguard against mass removals. */
  readonly left?: readonly Leavers[];
}

export const doubtedUnitKinds = ["department", "group"] as const;
export const doubtedKinds = [...doubtedUnitKinds, "person"] as const;

/** An operator can answer only so many questions of a kind, and a run's record has to hold them. */
export const maxDoubts = 50;

export type SourceDoubt = DoubtedUnit | DoubtedEntry;

/**
 * What a new entry can have in common with one that has vanished, the weightiest first. A card is not
 * among them, because sites hand a leaver's card to the next person who comes.
 */
export const sharedTraits = ["login", "email"] as const;

/** A person's entry has vanished from a source, and one that resembles it has appeared. */
export interface DoubtedEntry {
  readonly kind: "person";
  /** The account of the entry that has vanished. */
  readonly name: UserId;
  /** The id that is derived from the new entry. It may have no account yet. */
  readonly now: UserId;
  readonly shares: (typeof sharedTraits)[number];
}

/** A unit that has vanished from a source, while most of its `people` are `now` in one that is new. */
export interface DoubtedUnit {
  readonly kind: (typeof doubtedUnitKinds)[number];
  readonly name: string;
  readonly now: string;
  readonly people: number;
}

interface Leavers {
  readonly at: number;
  readonly people: number;
}

/**
 * Users whom sync runs remove within this period are counted together. Many small removals thus trigger the
 * safeguard against mass removals, just as one large removal does.
 */
const leaversWindowMs = 7 * 24 * hourMs;
/** Beyond this many entries, those of one hour become one, because a SCIM source can run every few seconds. */
const maxExactEntries = 100;

export function addRecentLeavers(before: readonly Leavers[], added: Leavers): readonly Leavers[] {
  const recent = before.filter(({ at }) => added.at - at < leaversWindowMs);
  const last = recent.at(-1);
  if (added.people === 0) return recent;
  return last && recent.length >= maxExactEntries && added.at - last.at < hourMs
    ? recent.with(-1, { at: last.at, people: last.people + added.people })
    : [...recent, added];
}

export interface RunCounts {
  readonly read: number;
  readonly added: number;
  readonly changed: number;
  readonly left: number;
  readonly refused: number;
}

/**
 * The user fields that a user source (a directory or list file) can supply. An empty value means that the
 * field is empty in the source. An absent field is one that the source does not manage.
 */
export type SyncedFields = PersonProfile & Partial<Pick<User, "name" | "limited" | "endsAt" | "listKeys">>;

export interface ScimToken {
  /** Hash of the token, which is shown once and never kept. */
  readonly hash: string;
  readonly createdAt: number;
  /** Whose rights its requests have: a person's, an API key's, or those of the box's token or socket. */
  readonly maker:
    | { readonly user: UserId }
    | { readonly key: string; readonly hash: string }
    | { readonly program: string };
}
