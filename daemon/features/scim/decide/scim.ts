// Decides the commands that keep what is pushed by SCIM, and the token that pushes it. None of them changes a
// person: runs of the source do that.

import type { Actor } from "#domain/access/actor.ts";
import type { SourceName } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { ScimToken, Source } from "#domain/people/user-source.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import {
  type CommandOf,
  type CommandTable,
  type Done,
  done,
  usualRules,
} from "#state/decide/command-table.ts";
import { isStale, nextVersion } from "#state/decide/optimistic-locking.ts";
import { appendAuditRow } from "#state/decide/reports/audit.ts";
import { findActingKey, findActingUser } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { scimKeys } from "../records.ts";
import type { ScimAddress, ScimMembership, ScimResource } from "../rules/scim.ts";

type Member = Pick<ScimAddress, "type" | "id">;

export interface ScimCommands {
  /** Replaces a source's token. Without `hash`, the source has none afterwards. */
  "set-scim-token": { input: { source: SourceName; hash?: string }; answer: Done };
  /** `version` is the one that the sender has read, or 0 for a new resource. */
  "put-scim-resource": {
    input: { resource: ScimAddress; sealed: string; lookups: readonly string[]; version: number };
    answer: Done;
  };
  "delete-scim-resource": { input: { resource: ScimAddress }; answer: Done };
  "change-scim-members": {
    input: { source: SourceName; group: string; added: readonly Member[]; removed: readonly string[] };
    answer: Done;
  };
  /** Deletes records that serve nothing any more. With `isLast`, also the source's count of changes. */
  "forget-scim-records": {
    input: {
      source: SourceName;
      resource?: Member;
      memberships?: readonly Pick<ScimMembership, "group" | "id">[];
      isLast?: boolean;
    };
    answer: Done;
  };
}

// An observer cannot prove to a voter that it was shown the token, so it takes no pushes.
const pushRules = usualRules.voter("settings.change");

export const scimCommands: CommandTable<ScimCommands> = {
  "set-scim-token": { ...pushRules, decide: setToken, observer: "administrator" },
  "put-scim-resource": { ...pushRules, decide: putResource },
  "delete-scim-resource": { ...pushRules, decide: deleteResource },
  "change-scim-members": { ...pushRules, decide: changeMembers },
  "forget-scim-records": { ...pushRules, decide: forgetRecords },
};

type Command<N extends keyof ScimCommands> = CommandOf<ScimCommands, N>;

function findScimSource(view: View, name: SourceName): Source | undefined {
  const source = view.get(keys.source(name));
  return source?.kind === "scim" ? source : undefined;
}

function setToken(command: Command<"set-scim-token">, view: View): Done | Refusal {
  const source = findScimSource(view, command.source);
  if (!source) return notFound("source", command.source);
  const { hash, by } = command;
  const { token: former, ...rest } = source;
  if (hash === undefined && !former) return done;
  const token = hash && { token: { hash, createdAt: view.at, maker: identifyMaker(view, by) } };
  view.put(keys.source(source.name), { ...rest, ...token });
  appendAuditRow(view, command, token ? "scim token made" : "scim token ended", source.name);
  return done;
}

function identifyMaker(view: View, actor: Actor): ScimToken["maker"] {
  const key = findActingKey(view, actor);
  if (key) return { key: key.name, hash: key.hash };
  const user = findActingUser(view, actor);
  return user ? { user: user.id } : { program: actor.name };
}

function putResource(command: Command<"put-scim-resource">, view: View): Done | Refusal {
  const { resource, sealed, lookups } = command;
  const { source, id } = resource;
  if (!findScimSource(view, source)) return notFound("source", source);
  const before = view.get(scimKeys.resource(resource));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "source", name: source });
  if ((view.get(scimKeys.name(source, lookups[0] ?? "")) ?? id) !== id)
    return refuse("already-exists", { kind: "source", name: source });
  const times = { createdAt: before?.createdAt ?? view.at, changedAt: view.at };
  replaceResource(view, resource, {
    ...before,
    ...resource,
    sealed,
    lookups,
    ...times,
    version: nextVersion(before),
  });
  return done;
}

function deleteResource({ resource }: Command<"delete-scim-resource">, view: View): Done | Refusal {
  if (!findScimSource(view, resource.source)) return notFound("source", resource.source);
  const before = view.get(scimKeys.resource(resource));
  if (!before) return done;
  const { sealed: _attributes, ...rest } = before;
  const deleted = { ...rest, lookups: [], changedAt: view.at, version: nextVersion(before) };
  replaceResource(view, resource, resource.type === "User" ? deleted : undefined);
  return done;
}

function changeMembers(command: Command<"change-scim-members">, view: View): Done | Refusal {
  const { source, group, added, removed } = command;
  const key = scimKeys.resource({ source, type: "Group", id: group });
  const before = findScimSource(view, source) && view.get(key);
  if (!before) return notFound("source", source);
  for (const { type, id } of added) {
    const member = scimKeys.member(source, group, id);
    if (!view.get(member)) view.put(member, { source, group, type, id });
  }
  for (const id of removed) view.delete(scimKeys.member(source, group, id));
  view.put(key, { ...before, changedAt: view.at });
  countChange(view, source);
  return done;
}

function forgetRecords(command: Command<"forget-scim-records">, view: View): Done {
  const { source, resource, memberships = [], isLast } = command;
  if (resource) replaceResource(view, { source, ...resource }, undefined);
  for (const { group, id } of memberships) view.delete(scimKeys.member(source, group, id));
  if (isLast && !findScimSource(view, source)) view.delete(scimKeys.changes(source));
  return done;
}

/** Deletes what was pushed about a user who is erased or removed. */
export function forgetPushedUser(view: View, { sources = [] }: User): void {
  for (const { name: source, id } of sources)
    if (findScimSource(view, source)) replaceResource(view, { source, type: "User", id }, undefined);
}

/** Writes or deletes a resource, together with the keys by which it is found. */
function replaceResource(view: View, address: ScimAddress, after: ScimResource | undefined): void {
  const { source, id } = address;
  const key = scimKeys.resource(address);
  const before = view.get(key);
  if (!before && !after) return;
  const listLookupKeys = (resource: ScimResource | undefined) =>
    (resource?.lookups ?? []).map((hash, at) =>
      at === 0 ? scimKeys.name(source, hash) : scimKeys.lookup(source, hash, id),
    );
  const [former, present] = [listLookupKeys(before), listLookupKeys(after)];
  for (const lookup of former) if (!present.includes(lookup)) view.delete(lookup);
  for (const lookup of present) if (!former.includes(lookup)) view.put(lookup, id);
  if (after) view.put(key, after);
  else view.delete(key);
  countChange(view, source);
}

function countChange(view: View, source: SourceName): void {
  const before = view.get(scimKeys.changes(source));
  view.put(scimKeys.changes(source), { ...before, source, count: (before?.count ?? 0) + 1 });
}
