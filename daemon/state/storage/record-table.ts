// Defines what an extra tells the core about each kind of record that it stores. `record-list.ts` lists the tables.

import type { Actor } from "#domain/access/actor.ts";
import type { Effect } from "#domain/access/safeguards.ts";
import type { AuditAct } from "#domain/reports/audit-acts.ts";
import type { FieldTable } from "../fields/field-table.ts";
import type { NamesOthers, ReferenceEntry } from "../references/reference.ts";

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
  /** For a record that an operator edits: the acts that change it, and how the audit shows each field. */
  readonly audit?: { readonly acts: readonly AuditAct[]; readonly fields: FieldTable<R> };
  /** Keeps the records parsed in memory, for queries that list them often (`kept-records.ts`). */
  readonly isKept?: true;
  /** What becomes of the record when something that it names is removed. Needed if it names anything. */
  readonly references?: unknown;
  /** The fields in which an erasure looks for names, besides the usual ones such as `note`. */
  readonly texts?: Readonly<Record<string, "label" | "typed">>;
}

/** One entry for each key prefix of the interface `T`. */
export type RecordTable<T> = {
  readonly [P in keyof T]: RecordEntry<T[P]> &
    (NamesOthers<T[P]> extends true
      ? { readonly references: ReferenceEntry<T[P]> }
      : { readonly references?: ReferenceEntry<T[P]> });
};
