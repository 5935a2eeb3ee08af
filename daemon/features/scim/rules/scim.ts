// What a box keeps of the users and groups that another system pushes by SCIM 2. Runs of the source turn them
// into people, as they do with the entries of a directory.
import type { SourceName } from "#domain/ids.ts";

export const scimPath = "/scim/v2";

export const scimTypes = ["User", "Group"] as const;
export type ScimType = (typeof scimTypes)[number];

export interface ScimAddress {
  readonly source: SourceName;
  readonly type: ScimType;
  readonly id: string;
}

export interface ScimResource extends ScimAddress {
  /**
   * Its attributes as JSON, encrypted, since any of them may be a card's number. Absent for a deleted user, whose
   * record stays until the person has left.
   */
  readonly sealed?: string;
  /** Keyed hashes of the values by which it is found. The first is of its name, which no other resource has. */
  readonly lookups: readonly string[];
  readonly createdAt: number;
  readonly changedAt: number;
  readonly version: number;
}

/** A user or a group in a group. */
export interface ScimMembership extends ScimAddress {
  readonly group: string;
}

/** Counts the changes to a source's resources, so that a box sees whether a run is due. */
export interface ScimChanges {
  readonly source: SourceName;
  readonly count: number;
}

/** The most memberships that one command changes, which keeps it within a transaction's limits. */
export const maxScimMembersAtOnce = 100;
