// Loads the jobs for a job list. Up to 1,000 are loaded at once. If there are more, the box does the
// searching and the summing instead of the browser.
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { useTableView } from "#shared/tables/table-view.ts";
import { rarely } from "../parts/queries.ts";
import type { FilterChoices, JobEnd } from "./filters.tsx";
import type { ReportFilterQuery } from "./report-filters.tsx";

const maxJobs = 1000;
const debounceMs = 150;
const listQueries = {
  live: {},
  waiting: { held: true },
  printing: { held: false },
  unclaimed: { unclaimed: true },
  ended: { ended: true },
  review: { review: true },
} as const;

/** Queries one list of jobs. `filters` narrows the job history. */
export function useJobs(
  list: keyof typeof listQueries,
  filters: FilterChoices<JobEnd>["query"] & ReportFilterQuery & { readonly waitsFor?: string } = {},
) {
  const { filter } = useTableView();
  const [typed] = useDebouncedValue(toSearch(filter), debounceMs);
  const [isCapped, setCapped] = useState(false);
  const search = isCapped ? typed : "";
  const query = { ...filters, ...(search === "" ? {} : { search }) };
  const result = useApi("GET /api/v1/jobs", {
    query: { limit: maxJobs, ...listQueries[list], ...query },
    isAbortable: true,
    keepsPrevious: true,
  });
  // The page of waiting jobs also lists those that print.
  const summed = useApi("GET /api/v1/jobs", {
    query: { limit: 1, ...listQueries[list === "waiting" ? "live" : list], ...query, totals: true },
    enabled: (list === "waiting" || list === "ended") && (result.data?.total ?? 0) > maxJobs,
    isAbortable: true,
    ...rarely,
  });
  if (!isCapped && (result.data?.total ?? 0) > maxJobs) setCapped(true);
  return { data: result.data, error: result.error ?? summed.error, totals: summed.data?.totals };
}
