// The activities that a terminal offers when it asks what a document or a copy is for. Pure.
import type { JobId, UserId } from "#domain/ids.ts";
import type { ActivityChoice } from "#domain/people/organisational-unit.ts";

/** One page of the activities that a search found; a digit chooses one. */
export interface ActivitySearch {
  readonly found: readonly ActivityChoice[];
  readonly total: number;
  /** Offset of this page among all results. */
  readonly from: number;
  readonly search: string;
  /** Effect id of the newest search; results of older ones are ignored. */
  readonly id: number;
}

/** Whose activities are listed: those of a job's owner, or of a user who is copying. */
export type ActivityOwner = { readonly job: JobId } | { readonly user: UserId };
