// Queries about copiers.
import { apiQuery } from "#shared/queries.ts";
import { slowPollMs } from "../parts/queries.ts";

export const copiersQuery = apiQuery("GET /api/v1/copiers", { refetchInterval: slowPollMs });
