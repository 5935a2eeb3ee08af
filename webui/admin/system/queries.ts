// Queries about the box's settings, version and first run.
import { queryOptions } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";
import { slowlyMs } from "../parts/queries.ts";

export const firstRunAsked = queryOptions({
  queryKey: ["first-run"],
  queryFn: () => ask("GET /api/v1/first-run"),
  refetchInterval: slowlyMs,
});
/** Labels and sections come in the reader's language. */
export const settingsAsked = (language: string) =>
  queryOptions({ queryKey: ["settings", language], queryFn: () => ask("GET /api/v1/settings") });
export const placeAsked = queryOptions({ queryKey: ["place"], queryFn: () => ask("GET /api/v1/place") });
export const aboutAsked = queryOptions({
  queryKey: ["about"],
  queryFn: () => ask("GET /api/v1/about"),
  refetchInterval: slowlyMs,
});
