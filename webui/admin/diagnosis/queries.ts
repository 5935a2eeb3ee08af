// Queries for the box's locale, its version and the progress of the setup wizard.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";
import { slowPollMs } from "../parts/queries.ts";

export const firstRunQuery = queryOptions({
  queryKey: ["first-run"],
  queryFn: () => callApi("GET /api/v1/first-run"),
  refetchInterval: slowPollMs,
});
export const firstStepsQuery = queryOptions({
  queryKey: ["first-steps"],
  queryFn: async () => (await callApi("GET /api/v1/first-run/steps")).steps,
  refetchInterval: slowPollMs,
});
export const placeQuery = queryOptions({ queryKey: ["place"], queryFn: () => callApi("GET /api/v1/place") });
export const aboutQuery = queryOptions({
  queryKey: ["about"],
  queryFn: () => callApi("GET /api/v1/about"),
  refetchInterval: slowPollMs,
});
