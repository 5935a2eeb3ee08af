// The interface through which queries read this box's copy of the state.

import type { AccountId, BoxId } from "#domain/ids.ts";
import type { ConversionEngine } from "#domain/jobs/conversion-plan.ts";
import type { Money } from "#domain/money/money.ts";
import type { Domains } from "#domain/people/login.ts";
import type { PeopleIndex } from "../people/people-index.ts";
import type { JobIndex } from "../release/job-index.ts";
import type { Key, Prefix, RecordOf, Records } from "./keys.ts";

/** Records that differ from the stored ones. `get` returns undefined for one that is absent. */
export interface OtherRecords {
  readonly keys: ReadonlySet<string>;
  readonly get: (key: string) => unknown;
}

/** What a query can read: single records, ordered scans and the in-memory indexes. */
export interface StateReader {
  get<K extends Key>(key: K): RecordOf<K> | undefined;
  scan<P extends Prefix>(prefix: P, options?: { after?: string; limit?: number }): Iterable<Records[P]>;
  /** The current time, ms since 1970. Needed because prices can change on a set date. */
  readonly at: number;
  /** The time by which periods are counted, as in a decision. It stays behind while the clock is in doubt. */
  readonly today: number;
  /** Whether this box is cut off. */
  readonly isAlone?: boolean;
  /** Whether another box has stopped answering this one. */
  readonly isBoxSilent?: ((box: BoxId) => boolean) | undefined;
  /** What an account without a limit may still spend while this box is cut off. */
  readonly unlimitedLeft?: (account: AccountId) => Money | undefined;
  readonly people: PeopleIndex;
  /** Set in a rehearsal: the state on which it began, and what its commands have written. */
  readonly rehearsal?: { readonly today: StateReader; readonly written: OtherRecords } | undefined;
  /** Domains that are accepted in a domain-qualified user name; any domain if absent. */
  readonly domains?: Domains;
  /** The document converters of this box, if any. */
  readonly engines?: readonly ConversionEngine[];
  readonly jobs: Pick<
    JobIndex,
    "job" | "jobsOf" | "all" | "withApprovals" | "byNumber" | "ended" | "allEnded"
  >;
}
