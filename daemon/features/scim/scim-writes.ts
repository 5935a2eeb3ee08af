// Creates, replaces, changes and deletes the users and groups of a SCIM source.
import type { Actor } from "#domain/access/actor.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { Source } from "#domain/people/user-source.ts";
import { checkPerson, scimOptions } from "#features/directories/index.ts";
import type { ScimResource, ScimType } from "./rules/scim.ts";
import { applyOperations, type Operation, parsePatch, parseResource } from "./scim-changes.ts";
import { createPushEraser } from "./scim-erasure.ts";
import { ScimError } from "./scim-error.ts";
import { createScimMapper } from "./scim-mapping.ts";
import { planMemberChanges } from "./scim-members.ts";
import { isScimId, type Member, type ScimRecords, type ScimState } from "./scim-records.ts";
import type { Fields } from "./scim-values.ts";

/** A client that has shown the token of a source. */
export interface ScimCaller {
  readonly accounting: ScimState["accounting"];
  readonly records: ScimRecords;
  readonly source: Source;
  /** The token's maker. */
  readonly by: Actor;
}

/** How often a change is applied anew because another request changed the same resource. */
const maxAttempts = 20;

export function findResource({ records }: Pick<ScimCaller, "records">, { type, id }: Member): ScimResource {
  const found = records.find(type, id);
  if (!found) throw new ScimError("not-found", id);
  return found;
}

export async function createResource(
  caller: ScimCaller,
  type: ScimType,
  body: Fields,
  newId: string,
): Promise<ScimResource> {
  const { records, by } = caller;
  const operations = parseResource(type, body);
  const fields = applyPush(caller, type, type === "User" ? { active: true } : {}, operations);
  const id = (type === "User" && findFormerId(caller, checkLogin(caller, fields))) || newId;
  const { added } = await planMemberChanges(records, id, operations);
  if (!(await records.save(by, { type, id }, fields, 0))) throw new ScimError("not-now", "changed-meanwhile");
  await records.changeMembers(by, id, added, []);
  return findResource(caller, { type, id });
}

/** A PUT that does not mention `active` or `members` leaves them, so that it neither enables nor empties anything. */
export function replaceResource(caller: ScimCaller, address: Member, body: Fields): Promise<ScimResource> {
  return changeResource(caller, address, parseResource(address.type, body), ({ active }) =>
    active === undefined ? {} : { active },
  );
}

export function patchResource(caller: ScimCaller, address: Member, body: Fields): Promise<ScimResource> {
  return changeResource(caller, address, parsePatch(address.type, address.id, body), (before) => before);
}

export async function deleteResource(caller: ScimCaller, address: Member): Promise<void> {
  await caller.records.delete(caller.by, findResource(caller, address));
}

async function changeResource(
  caller: ScimCaller,
  address: Member,
  operations: readonly Operation[],
  keep: (before: Fields) => Fields,
): Promise<ScimResource> {
  const { records, by } = caller;
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const stored = findResource(caller, address);
    const before = records.decrypt(stored);
    const after = applyPush(caller, address.type, keep(before), operations);
    if (address.type === "User") checkLogin(caller, after);
    const { added, removed } = await planMemberChanges(records, address.id, operations);
    const isSame = JSON.stringify(after) === JSON.stringify(before);
    if (!isSame && !(await records.save(by, address, after, stored.version))) continue;
    await records.changeMembers(by, address.id, added, removed);
    return findResource(caller, address);
  }
  throw new ScimError("not-now", "changed-meanwhile");
}

function applyPush(
  { accounting, records }: ScimCaller,
  type: ScimType,
  before: Fields,
  operations: readonly Operation[],
): Fields {
  const after = applyOperations(type, before, operations);
  return type === "User" ? createPushEraser(accounting, records)(after) : after;
}

/**
 * Returns the login that the mapping gives a user, and refuses an active user who would have none. A paused source
 * takes everybody, so that its mapping can be chosen from what has arrived.
 */
function checkLogin({ source }: ScimCaller, fields: Fields): string {
  const person = createScimMapper(scimOptions.parse(source.options))("new", fields, []);
  if (!person.disabled && !source.paused && !checkPerson(person).person)
    throw new ScimError("no-login", person.login || person.row);
  return normalizeLogin(person.login);
}

/**
 * Finds the id under which a present person came from a removed source of the same name, so that they keep their
 * account. A person who was deleted never passes theirs on to a namesake.
 */
function findFormerId({ accounting, records, source }: ScimCaller, login: string): string | undefined {
  const user = accounting.query({ name: "user-by-login", login });
  if (user?.login !== login || user.closed || user.leavingSince !== undefined) return undefined;
  const id = user.sources?.find(({ name }) => name === source.name)?.id;
  return id !== undefined && isScimId(id) && !records.findAlsoDeleted("User", id) ? id : undefined;
}
