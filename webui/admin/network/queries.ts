// Queries about the box's network and clock.
import { apiQuery } from "#shared/queries.ts";

/** Refresh interval for the box's time, for use while a person compares it with another clock. */
const clockPollMs = 4_000;
export const networkQuery = apiQuery("GET /api/v1/network", { refetchInterval: clockPollMs });
