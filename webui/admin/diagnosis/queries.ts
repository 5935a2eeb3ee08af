// Queries for the box's locale, its version and the progress of the setup wizard.
import { apiQuery } from "#shared/queries.ts";
import { slowPollMs } from "../parts/queries.ts";

export const firstStepsQuery = apiQuery("GET /api/v1/first-run/steps", {
  select: ({ steps }) => steps,
  refetchInterval: slowPollMs,
});
export const placeQuery = apiQuery("GET /api/v1/place");
export const aboutQuery = apiQuery("GET /api/v1/about", { refetchInterval: slowPollMs });
