// Gives a run the people that were pushed to a source. Only those who were disabled or deleted leave: somebody of
// whom the box has no record stays.
import type { Actor } from "#domain/access/actor.ts";
import type { User } from "#domain/people/user.ts";
import type { Source } from "#domain/people/user-source.ts";
import type {
  CheckedPerson,
  KnownPerson,
  ReadEnd,
  ReadPage,
  SourceProblem,
} from "#features/directories/index.ts";
import { LoginAssigner, scimOptions } from "#features/directories/index.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { createScimMapper } from "./scim-mapping.ts";
import { ScimRecords, type ScimState } from "./scim-records.ts";
import { isObject } from "./scim-values.ts";

/** Returns a text that changes whenever a run of the source could have another result. */
export function markPushes(state: ScimState, { name, version, token }: Source): string {
  const hasRights = state.accounting.query({ name: "scim-actor", source: name }) !== undefined;
  return [new ScimRecords(state, name).changeCount, version, token?.createdAt, hasRights].join(":");
}

/** Without a token, no administrator is responsible for the pushes, so only a manual run applies them. */
export function hasUnappliedPushes(state: ScimState, source: Source): boolean {
  if (!source.token || new ScimRecords(state, source.name).changeCount === 0) return false;
  return state.accounting.query({ name: "run", source: source.name })?.marker !== markPushes(state, source);
}

export function openPushed(
  state: ScimState,
  source: Source,
  known: ReadonlyMap<string, KnownPerson>,
): { readonly pages: AsyncGenerator<ReadPage, ReadEnd>; readonly sender: Actor | undefined } | SourceProblem {
  const marker = markPushes(state, source);
  const sender = state.accounting.query({ name: "scim-actor", source: source.name });
  if (source.token && !sender) return { problem: "token-ended", marker };
  return { pages: readPushed(state, source, known, marker), sender };
}

async function* readPushed(
  state: ScimState,
  source: Source,
  known: ReadonlyMap<string, KnownPerson>,
  marker: string,
): AsyncGenerator<ReadPage, ReadEnd> {
  const records = new ScimRecords(state, source.name);
  const map = createScimMapper(scimOptions.parse(source.options));
  const groupsOf = await loadGroups(records);
  const logins = new LoginAssigner(known, source.name, (login) =>
    state.accounting.query({ name: "user-by-login", login }),
  );
  const asLeaver = (id: string, isDeleted: boolean): readonly CheckedPerson[] => {
    const { login, isGone = true, isClosedByHand } = known.get(id) ?? {};
    return (isGone && !isClosedByHand) || !login
      ? []
      : [{ person: { id, row: login, login, fields: {}, disabled: true, isDeleted }, problems: [] }];
  };
  for await (const page of records.pages("User"))
    yield page.flatMap((user) => {
      const person =
        user.sealed === undefined ? undefined : map(user.id, records.decrypt(user), groupsOf(user.id));
      return person && !person.disabled
        ? logins.assign(person)
        : asLeaver(user.id, user.sealed === undefined);
    });
  for await (const person of inTurns(logins.assignWaiting())) yield [person];
  return { marker };
}

/** Returns a function that names a user's groups, and the groups that hold those. */
export async function loadGroups(records: ScimRecords): Promise<(user: string) => readonly string[]> {
  const names = new Map<string, string>();
  for await (const page of records.pages("Group"))
    for (const group of page) names.set(group.id, String(records.decrypt(group)["displayName"]));
  const parents = new Map<string, string[]>();
  for await (const page of records.memberships())
    for (const { id, group } of page)
      if (names.has(group)) (parents.get(id) ?? parents.set(id, []).get(id))?.push(group);
  return (user) => {
    // Iterating a Set also visits entries added meanwhile, each once, so cycles of groups do no harm.
    const groups = new Set(parents.get(user));
    for (const group of groups) for (const parent of parents.get(group) ?? []) groups.add(parent);
    return [...groups].flatMap((group) => names.get(group) ?? []);
  };
}

/** Lists the attributes that were pushed about a person, for their exported file. */
export function listPushedAbout(state: ScimState, { sources = [] }: User): (readonly [string, string])[] {
  const flatten = (name: string, value: unknown): (readonly [string, string])[] =>
    isObject(value)
      ? Object.entries(value).flatMap(([inner, each]) => flatten(name ? `${name}.${inner}` : inner, each))
      : Array.isArray(value)
        ? value.flatMap((each) => flatten(name, each))
        : [[name, String(value)]];
  return sources.flatMap(({ name, id }) => {
    const records = new ScimRecords(state, name);
    const found = records.find("User", id);
    return found ? flatten("", records.decrypt(found)) : [];
  });
}
