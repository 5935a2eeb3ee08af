// Lists and searches the activities that a user may charge: their own, or all of the site's.

import { defined } from "#domain/defined.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import {
  type ActivityChoice,
  everyActivity,
  hasActivityChoice,
  type Unit,
} from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import type { KeyReader, View } from "../storage/transaction-view.ts";
import { activitiesOf, hasEveryActivity } from "./offered-activities.ts";

/** Whether the activity is one of the user's own, or is open and the user has access to all. */
export function mayPrintFor(view: KeyReader, user: User, activity: string): boolean {
  if (activity === everyActivity) return false;
  if (user.activities?.includes(activity)) return true;
  if (!hasEveryActivity(view, user)) return false;
  const unit = view.get(keys.unit("activity", activity));
  return unit !== undefined && !unit.closed;
}

/** Returns the chosen activity if the user may use it, or else the only one that is not optional. */
export function activityOf(view: KeyReader, user: User, chosen: string | undefined): string | undefined {
  if (chosen !== undefined && mayPrintFor(view, user, chosen) && !hasEnded(view, chosen)) return chosen;
  const { activities = [], optionalActivities = [] } = activitiesOf(view, user);
  const [usual, another] = activities.filter((each) => !optionalActivities.includes(each));
  if (usual === undefined || usual === everyActivity || another !== undefined) return undefined;
  return hasEnded(view, usual) ? undefined : usual;
}

/**
 * Whether pages no longer count for one of a person's own activities. A closed one without a code still takes them, as in
 * earlier releases. One whose budget pays stays too: that budget then refuses, so that no credit pays unasked.
 */
function hasEnded(view: KeyReader, name: string): boolean {
  const unit = view.get(keys.unit("activity", name));
  if (!unit?.closed || unit.code === undefined) return false;
  return !view.get(keys.budget(budgetAccount({ kind: "activity", name })))?.pays;
}

/** An activity prepared for searching. All but `choice` is without capitals and accents. */
export interface SearchableChoice {
  readonly choice: ActivityChoice;
  readonly name: string;
  readonly code: string;
  readonly text: string;
}

/** Lists the open activities that somebody may choose, sorted by code and title. */
export function listChoices(state: StateReader, user: User): readonly SearchableChoice[] {
  const own = (user.activities ?? []).filter((name) => name !== everyActivity);
  const recordOf = (name: string): Unit | undefined => state.get(keys.unit("activity", name));
  const unrecorded = toSortedChoices(own.flatMap((name) => (recordOf(name) ? [] : { name })));
  if (hasEveryActivity(state, user)) return [...unrecorded, ...listOpenActivities(state)];
  return toSortedChoices(own.flatMap((name) => (recordOf(name)?.closed ? [] : (recordOf(name) ?? { name }))));
}

const listOpenActivities = deriveFrom("/q/unit/", (units) =>
  toSortedChoices(units.filter(({ kind, closed }) => kind === "activity" && !closed)),
);

/** A keypad has no hyphen, so "27002" must find 27-002. */
const withoutPunctuation = (code: string): string => code.replaceAll(/\p{P}/gu, "");

const toSortedChoices = (activities: readonly ActivityChoice[]): readonly SearchableChoice[] =>
  activities
    .map(({ name, title, code, client }) => ({
      choice: { name, ...defined({ title, code, client }) },
      name: foldForSearch(name),
      code: foldForSearch(code ?? name),
      text: foldForSearch(
        [code, name, title, client, withoutPunctuation(code ?? name)].filter(Boolean).join(" "),
      ),
    }))
    .sort((a, b) => (a.text < b.text ? -1 : 1));

/** The activity that the user chose last is offered first next time. */
export function rememberActivity(view: View, user: User | undefined, activity: string | undefined): void {
  if (!user || activity === undefined || user.lastActivity === activity) return;
  if (hasActivityChoice(activitiesOf(view, user)))
    view.put(keys.user(user.id), { ...user, lastActivity: activity });
}
