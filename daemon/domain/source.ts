// Sources of people: directories and lists that are read again and again, and the runs that read them.
import type { BoxId, SourceName } from "./ids.ts";
import type { User } from "./user.ts";
import type { PersonProfile } from "./person-fields.ts";

export interface Source {
  readonly name: SourceName;
  /** Name that is shown. Absent: `name`. */
  readonly title?: string;
  readonly kind: "directory" | "list";
  /** Place among the sources: of several that know one person, the first gives a field. */
  readonly order: number;
  /** Domains that tell its people from others with the same login: `SCHOOL`, `school.example`. */
  readonly domains?: readonly string[];
  /** Address, mapping and schedule (`daemon/features/directories/sources/`). */
  readonly options: Readonly<Record<string, unknown>>;
  /** Password of the account that reads it, sealed. */
  readonly secret?: string;
  /** Reads nothing until it is switched on again. */
  readonly paused?: true;
  readonly version?: number;
}

/** The last run of a source. Its number is in each of its commands: those of an older run are refused. */
export interface SourceRun {
  readonly source: SourceName;
  /** Number of the run, from 1. */
  readonly run: number;
  /** Box that reads. */
  readonly box: BoxId;
  /** Reads everybody, not only what changed. */
  readonly full: boolean;
  readonly startedAt: number;
  /** Absent: under way, or broken off. */
  readonly endedAt?: number;
  /** Time at which everybody was last read to the end. */
  readonly fullAt?: number;
  readonly counts?: RunCounts;
  /** Reason why it stopped before its end, as a code of `daemon/features/directories/sources/`. */
  readonly problem?: string;
  /** Certificate, file or answer of the server that the problem is about. */
  readonly detail?: string;
  /** People who would leave and wait for an administrator's yes. */
  readonly awaits?: number;
  /** Position up to which the server has told its changes. */
  readonly marker?: string;
  /** Leavers of the last days, for the brake. */
  readonly left?: readonly { readonly at: number; readonly people: number }[];
}

export interface RunCounts {
  readonly read: number;
  readonly added: number;
  readonly changed: number;
  readonly left: number;
  readonly refused: number;
}

/** Fields of a person that a source can give. An empty one is empty there; an absent one is not the source's. */
export type SyncedFields = PersonProfile & Partial<Pick<User, "name" | "limited" | "endsAt">>;
