// Queries about what was pushed by SCIM.

import { type Actor, actorOfKey, actorOfUser } from "#domain/access/actor.ts";
import type { SourceName } from "#domain/ids.ts";
import type { ScimToken } from "#domain/people/user-source.ts";
import { findOperator } from "#state/decide/access/limited-operators.ts";
import { findActingKey } from "#state/people/people-behind.ts";
import type { QueryTable } from "#state/queries/query-table.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { scimKeys } from "../records.ts";
import type { ScimAddress, ScimChanges, ScimMembership, ScimResource, ScimType } from "../rules/scim.ts";

type OfSource = { source: SourceName };

export interface ScimQueries {
  "scim-resource": { input: { resource: ScimAddress }; answer: ScimResource | undefined };
  /** A source's users or groups in the order of their ids, deleted users included. */
  "scim-resources": {
    input: OfSource & { type: ScimType; after?: string; limit: number };
    answer: readonly ScimResource[];
  };
  /** The ids of the resources that have the value with this keyed hash. */
  "scim-lookup": { input: OfSource & { hash: string }; answer: readonly string[] };
  "scim-membership": {
    input: OfSource & { group: string; member: string };
    answer: ScimMembership | undefined;
  };
  /** The memberships of one group, or of all. A member or a group may have been deleted since. */
  "scim-memberships": {
    input: OfSource & { group?: string; after?: ScimMembership; limit: number };
    answer: readonly ScimMembership[];
  };
  /** Has an entry for each source that has records, also if the source has been removed. */
  "scim-changes": { input: object; answer: readonly ScimChanges[] };
  /** In whose name a source's token acts. Undefined without a token, or if its maker has lost their rights. */
  "scim-actor": { input: OfSource; answer: Actor | undefined };
}

export const scimQueries: QueryTable<ScimQueries> = {
  "scim-resource": {
    answer: (state, query) => state.get(scimKeys.resource(query.resource)),
    scope: "unscoped",
  },
  "scim-resources": {
    answer: (state, { source, type, after, limit }) => [
      ...state.scan(scimKeys.resource({ source, type, id: "" }) as "/q/scim-resource/", {
        limit,
        ...(after === undefined ? {} : { after: scimKeys.resource({ source, type, id: after }) }),
      }),
    ],
    scope: "unscoped",
  },
  "scim-lookup": {
    answer: (state, { source, hash }) => [...state.scan(scimKeys.name(source, hash) as "/q/scim-lookup/")],
    scope: "unscoped",
  },
  "scim-membership": {
    answer: (state, { source, group, member }) => state.get(scimKeys.member(source, group, member)),
    scope: "unscoped",
  },
  "scim-memberships": {
    answer: (state, { source, group, after, limit }) => [
      ...state.scan(
        `/q/scim-member/${source}/${group === undefined ? "" : `${group}/`}` as "/q/scim-member/",
        {
          limit,
          ...(after ? { after: scimKeys.member(source, after.group, after.id) } : {}),
        },
      ),
    ],
    scope: "unscoped",
  },
  "scim-changes": { answer: (state) => [...state.scan("/q/scim-changes/")], scope: "unscoped" },
  "scim-actor": {
    answer: (state, { source }) => {
      const maker = state.get(keys.source(source))?.token?.maker;
      const by = maker && findMaker(state, maker);
      return by && findOperator(state, by) === "unlimited" ? by : undefined;
    },
    scope: { whole: "The box asks it about whoever made the token." },
  },
};

/** A new key with the maker's former name is not the maker. */
function findMaker(state: StateReader, maker: ScimToken["maker"]): Actor | undefined {
  if ("program" in maker) return { kind: "operator", name: maker.program };
  if ("key" in maker) {
    const by: Actor = { kind: "operator", name: actorOfKey(maker.key) };
    return findActingKey(state, by)?.hash === maker.hash ? by : undefined;
  }
  const user = state.get(keys.user(maker.user));
  return user && actorOfUser("operator", user);
}
