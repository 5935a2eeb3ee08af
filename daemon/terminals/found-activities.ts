// Applies the result of an activity search to the state that is waiting for it. Pure.
import type { ActivityChoice } from "#domain/people/organisational-unit.ts";
import type { ActivitySearch } from "./activity-search.ts";
import { readingMs } from "./states-and-timeouts.ts";

interface SearchState {
  readonly activities?: ActivitySearch | undefined;
  readonly since: number;
}

/**
 * Returns the state with the activities that a search found. The result of an outdated search is ignored. The
 * first list of activities appears without the user asking for it, so digit keys are ignored for a moment to
 * let the user read it. After a search that the user typed, digit keys work at once.
 */
export function withFoundActivities<S extends SearchState>(
  state: S,
  now: number,
  {
    id,
    found,
    total,
  }: { readonly id: number; readonly found: readonly ActivityChoice[]; readonly total: number },
): S {
  const { activities } = state;
  if (activities?.id !== id) return state;
  return {
    ...state,
    activities: { ...activities, found, total },
    since: activities.search === "" ? now : now - readingMs,
  };
}
