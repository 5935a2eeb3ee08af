// Answers about API keys, webhooks, extra fields on jobs, and acts that need a second administrator.
import { unreachable } from "../domain/bug.ts";
import { keys } from "./keys.ts";
import type { Answer, Query } from "./queries.ts";
import type { StateReader } from "./reader.ts";

const names = ["api-keys", "webhooks", "job-fields", "approval-rule", "large-acts"] as const;
type IntegrationQuery = Query<(typeof names)[number]>;

/** Says whether `integrationQuestion` answers this query. */
export const isIntegrationQuery = (query: Query): query is IntegrationQuery =>
  names.some((name) => name === query.name);

/** Answers a query about integrations from the state; large acts come newest first. */
export function integrationQuestion(
  query: IntegrationQuery,
  state: StateReader,
): Answer<IntegrationQuery["name"]> {
  switch (query.name) {
    case "api-keys":
      return Object.values(state.get(keys.apiKeys) ?? {});
    case "webhooks":
      return Object.values(state.get(keys.webhooks) ?? {});
    case "job-fields":
      return state.get(keys.jobFields) ?? [];
    case "approval-rule":
      return state.get(keys.approvalRule) ?? {};
    case "large-acts":
      return Object.values(state.get(keys.largeActs) ?? {}).toSorted((a, b) => b.at - a.at);
    default:
      return unreachable(query);
  }
}
