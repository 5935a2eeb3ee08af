// Finds whose account a change ends at once, because it gets an end that lies in the past.
import type { LongWork } from "#domain/long-work.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { keys } from "../storage/keys.ts";
import type { ComparedStates } from "./compared-states.ts";
import type { HarmList } from "./harm-list.ts";

/** Takes a person's record after the change. An end that was only reached meanwhile is no such change. */
export function isEndedBy({ before, after }: ComparedStates, { id, endsAt, closed }: User): boolean {
  if (closed || endsAt === undefined || endsAt > after.at) return false;
  const earlier = before.get(keys.user(id));
  return earlier !== undefined && isUserActive(earlier, after.at);
}

export function* findEndedAccounts(
  states: ComparedStates,
  inScope: (user: User["id"]) => boolean,
  harms: HarmList,
): LongWork<void> {
  for (const key of states.changed.values().filter((each) => each.startsWith("/q/user/"))) {
    yield;
    const user = states.after.get(key as `/q/user/${string}`);
    if (user && isEndedBy(states, user) && inScope(user.id)) harms.add({ kind: "ended" }, { user });
  }
}
