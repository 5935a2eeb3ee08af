// Activities that a person may print for: their own few, or every one of the place, searched by a word.
import { type Refusal, refuse } from "../domain/refusal.ts";
import { type ActivityChoice, everyActivity, hasChoice, type Unit } from "../domain/unit.ts";
import type { User } from "../domain/user.ts";
import { keys } from "./keys.ts";
import type { StateReader } from "./reader.ts";
import type { View } from "./view.ts";

/** Says whether a user may print for an activity: one of their own, or any open one if they have all. */
export function mayPrintFor(
  view: Pick<View, "get">,
  { activities = [] }: Pick<User, "activities">,
  activity: string,
): boolean {
  if (activity === everyActivity) return false;
  if (activities.includes(activity)) return true;
  if (!activities.includes(everyActivity)) return false;
  const unit = view.get(keys.unit("activity", activity));
  return unit !== undefined && !unit.closed;
}

/** Activity that a job counts for: the chosen one if the person has it, else their only one. Any other word counts for nothing. */
export function activityOf(
  view: Pick<View, "get">,
  user: User,
  chosen: string | undefined,
): string | undefined {
  if (chosen !== undefined && mayPrintFor(view, user, chosen)) return chosen;
  return hasChoice(user) ? undefined : user.activities?.[0];
}

/** Refuses until a person who is asked for an activity has chosen one. */
export function needsActivity(
  { asksActivity, activities = [] }: User,
  activity: string | undefined,
): Refusal | undefined {
  if (!asksActivity || activity !== undefined || activities.length === 0) return undefined;
  return refuse("activity-needed", {
    activities: activities.filter((each) => each !== everyActivity).join("\n"),
  });
}

export function choicesOf(state: StateReader, own: readonly string[] = []): readonly ActivityChoice[] {
  if (own.includes(everyActivity)) return [...everyOne(state)].filter(({ closed }) => !closed).map(choiceOf);
  return own.map((name) => choiceOf(state.get(keys.unit("activity", name)) ?? { name }));
}

const choiceOf = ({ name, title }: ActivityChoice): ActivityChoice =>
  title === undefined ? { name } : { name, title };

/** Activities are the first of all units, by their keys. */
function* everyOne(state: StateReader): Generator<Unit> {
  for (const unit of state.scan("/q/unit/")) {
    if (unit.kind !== "activity") return;
    yield unit;
  }
}
