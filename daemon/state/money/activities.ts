// Lists and searches the activities that a user may charge: their own, or all of the site's.

import { type ActivityChoice, everyActivity, hasActivityChoice } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import type { KeyReader, View } from "../storage/transaction-view.ts";

/** Whether the activity is one of the user's own, or is open and the user has access to all. */
export function mayPrintFor(
  view: KeyReader,
  { activities = [] }: Pick<User, "activities">,
  activity: string,
): boolean {
  if (activity === everyActivity) return false;
  if (activities.includes(activity)) return true;
  if (!activities.includes(everyActivity)) return false;
  const unit = view.get(keys.unit("activity", activity));
  return unit !== undefined && !unit.closed;
}

/** Returns the chosen activity if the user may use it, or else the only one that is not optional. */
export function activityOf(view: KeyReader, user: User, chosen: string | undefined): string | undefined {
  if (chosen !== undefined && mayPrintFor(view, user, chosen)) return chosen;
  const [usual, another] = user.activities?.filter((each) => !user.optionalActivities?.includes(each)) ?? [];
  return another === undefined && usual !== everyActivity ? usual : undefined;
}

/**
 * An activity prepared for searching. `name`, and `text` (its name and title), have no capitals or accents.
 */
export interface SearchableChoice {
  readonly choice: ActivityChoice;
  readonly name: string;
  readonly text: string;
}

/** Lists the activities that somebody with these activities may choose, sorted by name and title. */
export const listChoices = (state: StateReader, own: readonly string[] = []): readonly SearchableChoice[] =>
  own.includes(everyActivity)
    ? listOpenActivities(state)
    : toSortedChoices(own.map((name) => state.get(keys.unit("activity", name)) ?? { name }));

const listOpenActivities = deriveFrom("/q/unit/", (units) =>
  toSortedChoices(units.filter(({ kind, closed }) => kind === "activity" && !closed)),
);

const toSortedChoices = (activities: readonly ActivityChoice[]): readonly SearchableChoice[] =>
  activities
    .map(({ name, title }) => ({
      choice: title === undefined ? { name } : { name, title },
      name: foldForSearch(name),
      text: foldForSearch(`${name} ${title ?? ""}`),
    }))
    .sort((a, b) => (a.text < b.text ? -1 : 1));

/** The activity that the user chose last is offered first next time. */
export function rememberActivity(view: View, user: User | undefined, activity: string | undefined): void {
  if (user && activity !== undefined && user.lastActivity !== activity && hasActivityChoice(user))
    view.put(keys.user(user.id), { ...user, lastActivity: activity });
}
