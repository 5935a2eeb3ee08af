// Activities that a person may print for: their own few, or every one of the place, searched by a word.
import { plain, wordsIn } from "../domain/plain.ts";
import { type Refusal, refuse } from "../domain/refusal.ts";
import { type ActivityChoice, everyActivity, hasChoice, type Unit } from "../domain/unit.ts";
import type { User } from "../domain/user.ts";
import { keys } from "./keys.ts";
import type { Answer, Query } from "./queries.ts";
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

/** The code that was typed whole comes first, then the one chosen last, then those that begin with what is searched. */
export function activitiesOf(
  state: StateReader,
  { user: id, search = "", from = 0, limit }: Query<"activities-of">,
): Answer<"activities-of"> {
  const user = state.get(keys.user(id));
  const words = wordsIn(search);
  const begins = plain(search.trim());
  const found = choicesOf(state, user?.activities).flatMap((choice) => {
    const text = plain(`${choice.name} ${choice.title ?? ""}`);
    if (!words.every((word) => text.includes(word))) return [];
    const isLast = choice.name === user?.lastActivity;
    const place =
      plain(choice.name) === begins ? 0 : isLast ? 1 : begins !== "" && text.startsWith(begins) ? 2 : 3;
    return [{ choice, text, place }];
  });
  found.sort((a, b) => a.place - b.place || (a.text < b.text ? -1 : 1));
  return { activities: found.slice(from, from + limit).map(({ choice }) => choice), total: found.length };
}

function choicesOf(state: StateReader, own: readonly string[] = []): readonly ActivityChoice[] {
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
