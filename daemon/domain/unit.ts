// Sites, groups, departments and activities: what people belong to, and what prices, quotas, rights and roles apply to.
import type { BoxId, SourceName, UserId } from "./ids.ts";

export const unitKinds = ["site", "group", "department", "activity"] as const;
export type UnitKind = (typeof unitKinds)[number];

export interface Unit {
  readonly kind: UnitKind;
  /** Word by which people and prices name it. It never changes: a new name is its title. */
  readonly name: string;
  /** Name that is shown. Absent: the word. */
  readonly title?: string;
  readonly comment?: string;
  /** Head of a department, or the user who answers for an activity, a group or a site. */
  readonly manager?: UserId;
  /** Directory or list that it comes from. */
  readonly source?: SourceName;
  /** Time zone of a site by its IANA name. Absent: that of the box. */
  readonly zone?: string;
  /** Boxes at a site. */
  readonly boxes?: readonly BoxId[];
  /** Closed to new people; its history stays. */
  readonly closed?: true;
  readonly version?: number;
}

/** Entry among a user's activities that means every one of the place. */
export const everyActivity = "*";

/** Activity that a person can choose. */
export type ActivityChoice = Pick<Unit, "name" | "title">;

/** Says whether a person has to choose: a single activity is theirs without a word. */
export const hasChoice = ({ activities = [] }: { readonly activities?: readonly string[] }): boolean =>
  activities.length > 1 || activities.includes(everyActivity);

/** A unit with its number of people. */
export interface UnitView {
  readonly unit: Unit;
  readonly members: number;
}
