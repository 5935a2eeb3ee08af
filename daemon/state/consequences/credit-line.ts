// The line for the people whose credit a change raises or lowers. Accounts have no table of fields.
import { type ChangedRecord, type ChangeLine, creditField, maxNamed } from "#domain/consequences.ts";
import { userAccount } from "#domain/ids.ts";
import type { LongWork } from "#domain/long-work.ts";
import { accountOwnerOf } from "../people/people-index.ts";
import { keys } from "../storage/keys.ts";
import type { ComparedStates } from "./compared-states.ts";

const accountPrefix = "/q/account/";

/** Somebody who arrives with credit is only in the line of those who arrive. */
export function* listCreditLines({ before, after, changed }: ComparedStates): LongWork<ChangeLine[]> {
  const named: ChangedRecord[] = [];
  let count = 0;
  for (const key of changed.values().filter((each) => each.startsWith(accountPrefix))) {
    yield;
    const id = accountOwnerOf(key.slice(accountPrefix.length));
    const user = id && before.get(keys.user(id));
    if (!user) continue;
    const [old = 0, now = 0] = [before, after].map(
      (state) => state.get(keys.account(userAccount(user.id)))?.balance,
    );
    // Two accounts that are joined usually bear the same name, which cannot tell them apart.
    const { joinedTo, joinedFrom } = after.get(keys.user(user.id)) ?? {};
    const isJoining = joinedTo !== user.joinedTo || joinedFrom?.length !== user.joinedFrom?.length;
    if (old !== now && ++count <= maxNamed)
      named.push({ name: (!isJoining && user.name) || user.login, before: old, after: now });
  }
  return count === 0
    ? []
    : [{ record: "user", way: "changed", field: creditField, act: "user changed", count, named }];
}
