// Finds who could no longer sign in with a password, because the directory that checked it is gone.
import type { Reach } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import { hasPassword, listPasswordSources } from "#domain/people/password-sources.ts";
import { isUserActive } from "#domain/people/user.ts";
import { readNesting } from "../people/groups.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import type { ComparedStates } from "./compared-states.ts";
import type { HarmList } from "./harm-list.ts";

const listDirectories = (state: StateReader): readonly string[] =>
  listPasswordSources(state.scan("/q/source/"));

export function* findLostPasswords(
  { before, after }: ComparedStates,
  within: Reach,
  harms: HarmList,
): LongWork<void> {
  const [old, now] = [listDirectories(before), listDirectories(after)];
  if (old.every((name) => now.includes(name))) return;
  for (const { id } of after.people.listActive({ words: [], within }, readNesting(after))) {
    yield;
    const user = after.get(keys.user(id));
    if (user && hasPassword(user, old, after.at) && !hasPassword(user, now, after.at))
      harms.add({ kind: "password" }, { user });
  }
}

export function lacksPassword(state: StateReader, id: UserId): boolean {
  const user = state.get(keys.user(id));
  return (
    user !== undefined && isUserActive(user, state.at) && !hasPassword(user, listDirectories(state), state.at)
  );
}
