// Queries about API keys, webhooks and users' access to cloud storage.

import { listRecent } from "#domain/access/account-control.ts";
import { type Actor, isProgram } from "#domain/access/actor.ts";
import { type ApiKey, makerOf } from "#domain/access/api-key.ts";
import type { UserId } from "#domain/ids.ts";
import type { CloudAccess, CloudKind } from "#domain/jobs/scans/cloud.ts";
import { isActiveAdministrator, type User } from "#domain/people/user.ts";
import type { Webhook } from "#domain/reports/webhook.ts";
import { findActingKey, findActingUser, listPeopleBehind } from "#state/people/people-behind.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";
import { ifUserInScope } from "../scope-rules.ts";

export interface IntegrationQueries {
  "api-keys": { input: object; answer: readonly ApiKey[] };
  /**
   * The administrators of everything, and whether the actor works alone: no other administrator is left to
   * approve, and the actor has not removed one in the last week.
   */
  approvers: { input: { by: Actor }; answer: { administrators: readonly User[]; isAlone: boolean } };
  webhooks: { input: object; answer: readonly Webhook[] };
  clouds: { input: { user: UserId }; answer: Readonly<Partial<Record<CloudKind, CloudAccess>>> };
}

export const integrationQueries: QueryTable<IntegrationQueries> = {
  "api-keys": {
    answer: (state) => Object.values(state.get(keys.apiKeys) ?? {}),
    scope: {
      whole: "A change of a person has to find the keys that they made. Only administrators list keys.",
    },
  },
  approvers: {
    answer: (state, query) => findApprovers(state, query.by),
    scope: { whole: "An administrator of any site may approve. The server only counts them." },
  },
  webhooks: { answer: (state) => Object.values(state.get(keys.webhooks) ?? {}), scope: "unscoped" },
  clouds: { answer: (state, query) => state.get(keys.clouds(query.user)) ?? {}, scope: ifUserInScope({}) },
};

function findApprovers(state: StateReader, by: Actor): IntegrationQueries["approvers"]["answer"] {
  const administrators = state.people
    .withRole()
    .flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => isActiveAdministrator(user, state.at));
  const key = findActingKey(state, by);
  // The token and the socket act for a site's only administrator, whose password they could set anyway.
  const person = isProgram(by) ? administrators[0] : findActingUser(state, by);
  const own = key ? makerOf(key) : person?.id;
  const removers = listRecent(state.get(keys.administratorRemovals), state.at);
  const hasRemoved = listPeopleBehind(state, by).some((id) => removers.includes(id));
  return { administrators, isAlone: !hasRemoved && administrators.every(({ id }) => id === own) };
}
