// The establishment may offer all open activities to some groups. Their people then choose as if they had them all.
import { includesGroup } from "#domain/people/group-nesting.ts";
import {
  type ActivityMember,
  everyActivity,
  mustChooseActivity,
} from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { groupsOf } from "../people/groups.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

const everybody = "*";

/** Guests and visitors are not part of "everybody". */
export function isOfferedActivities(view: KeyReader, user: User): boolean {
  const groups = view.get(keys.establishment)?.activityGroups ?? [];
  if (groups.length === 0) return false;
  if (groups.includes(everybody)) return user.kind !== "guest" && user.visit === undefined;
  return groupsOf(view, user).some((group) => includesGroup(groups, group));
}

/** Returns the activities of a person, with the offered ones. Ask this, and not the person's record. */
export function activitiesOf(view: KeyReader, user: User): ActivityMember {
  if (!isOfferedActivities(view, user)) return user;
  const { activities: own = [], optionalActivities: optional = [], asksActivity = false } = user;
  const hasAll = own.includes(everyActivity);
  const activities = hasAll ? own : [...own, everyActivity];
  if (view.get(keys.establishment)?.needsActivity)
    return { activities, optionalActivities: optional, asksActivity: true };
  const optionalActivities = hasAll ? optional : [...optional, everyActivity];
  // An offer that may be declined makes nobody's documents wait.
  const asks = asksActivity || !mustChooseActivity({ activities, optionalActivities, asksActivity: true });
  return { activities, optionalActivities, asksActivity: asks };
}

export const hasEveryActivity = (view: KeyReader, user: User): boolean =>
  activitiesOf(view, user).activities?.includes(everyActivity) ?? false;

/** Whether a person's pages wait until they name an activity. */
export const waitsForActivity = (view: KeyReader, user: User): boolean =>
  mustChooseActivity(activitiesOf(view, user));
