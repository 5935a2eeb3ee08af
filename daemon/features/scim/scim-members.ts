// Works out who joins and who leaves a group by a request. Adding or removing some members takes no longer in a
// large group than in a small one.

import { inTurns } from "#runtime/event-loop.ts";
import { scimTypes } from "./rules/scim.ts";
import { isAboutMembers, type Operation } from "./scim-changes.ts";
import { ScimError } from "./scim-error.ts";
import { findRequiredValues, matches } from "./scim-matching.ts";
import type { Member, ScimRecords } from "./scim-records.ts";
import { isObject, readField, toList } from "./scim-values.ts";

export interface MemberChanges {
  readonly added: readonly Member[];
  readonly removed: readonly string[];
}

/** Refuses the whole request if it adds somebody who does not exist. */
export async function planMemberChanges(
  records: ScimRecords,
  group: string,
  operations: readonly Operation[],
): Promise<MemberChanges> {
  /** For each id that the request names, whether it is a member afterwards. */
  const named = new Map<string, boolean>();
  let isEmptied = false;
  for await (const operation of inTurns(operations.filter(isAboutMembers))) {
    const { verb, path, value } = operation;
    if (path.length > 1 || (path[0]?.filter && verb !== "remove"))
      throw new ScimError("read-only", "members.value");
    if (path[0]?.filter) {
      for (const id of listChosen(records, operation)) named.set(id, false);
      continue;
    }
    // Entra ID names those to remove in the value. Only a removal without any value means everybody.
    if (verb === "replace" || (verb === "remove" && (value === undefined || value === null))) {
      isEmptied = true;
      named.clear();
    }
    for (const item of toList(value)) named.set(readMemberId(item), verb !== "remove");
  }
  const added: Member[] = [];
  const removed: string[] = [];
  for await (const [id, isMember] of inTurns(named)) {
    if (isMember === (records.findMember(group, id) !== undefined)) continue;
    if (isMember) added.push(findMember(records, id) ?? refuseMember(id));
    else removed.push(id);
  }
  if (isEmptied) for (const { id } of await records.listMembers(group)) if (!named.has(id)) removed.push(id);
  return { added, removed };
}

/** Lists the ids that a path like `members[value eq "…"]` chooses. */
function listChosen(records: ScimRecords, { path }: Operation): readonly string[] {
  const ids = findRequiredValues({ operator: "pr", path }, ["members"]);
  const filter = path[0]?.filter;
  if (!ids || !filter) throw new ScimError("bad-filter", "members[…]");
  return ids.flatMap(({ value }) =>
    matches({ value, type: findMember(records, value)?.type }, filter) ? value : [],
  );
}

function findMember(records: ScimRecords, id: string): Member | undefined {
  const type = scimTypes.find((each) => records.find(each, id));
  return type && { type, id };
}

function refuseMember(id: string): never {
  throw new ScimError("unknown-member", id);
}

function readMemberId(item: unknown): string {
  const id = isObject(item) ? readField(item, "value") : item;
  if (typeof id !== "string") throw new ScimError("bad-value", "members.value");
  return id;
}
