// Defines what an extra tells the core about each kind of record that it stores. `record-list.ts` lists the tables.
import type { Actor } from "#domain/access/actor.ts";
import type { Effect } from "#domain/access/safeguards.ts";

export interface RecordChange<R> {
  readonly before: R | undefined;
  readonly after: R | undefined;
}

export interface RecordEntry<R> {
  /**
   * What a change means for re-authentication and approvals. `none`: no change gives money, a role, a key, a
   * backup or a way to sign in.
   */
  readonly effects: "none" | ((change: RecordChange<R>, by: Actor) => readonly Effect[]);
  /** Keeps the records parsed in memory, for queries that list them often (`kept-records.ts`). */
  readonly isKept?: true;
  /** The key ends in a printer's name or `copier:NAME`, and the record is deleted with that device. */
  readonly endsWithDevice?: true;
  /** The fields in which an erasure looks for names, besides the usual ones such as `note`. */
  readonly texts?: Readonly<Record<string, "label" | "typed">>;
}

/** One entry for each key prefix of the interface `T`. */
export type RecordTable<T> = { readonly [P in keyof T]: RecordEntry<T[P]> };
