// Takes the answer to a search for activities into the state that waits for it. PURE.
import type { ActivityChoice } from "../domain/unit.ts";
import { type ActivitySearch, readingMs } from "./states.ts";

interface SearchState {
  readonly activities?: ActivitySearch | undefined;
  readonly since: number;
}

/**
 * The state with the activities that were found; unchanged by an older answer. Digits count after a moment of reading, for the first list appears by
 * itself under a hurried finger. Who typed a search has waited for its answer: the first key counts.
 */
export function withFound<S extends SearchState>(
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
