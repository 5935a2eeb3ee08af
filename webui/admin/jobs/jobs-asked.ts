// Loads the jobs of a list: all of them where they are few; of more the first thousand, and the box searches for the others.
import { useDebouncedValue } from "@mantine/hooks";
import { keepPreviousData, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { ask } from "../../shared/api.ts";
import { useView } from "../../shared/table-view.ts";
import type { FilterChoices, JobEnd } from "./filters.tsx";
import type { NarrowedQuery } from "./narrowing.tsx";

const most = 1000;
const typingMs = 150;
const wanted = {
  waiting: { held: true },
  printing: { held: false },
  unclaimed: { unclaimed: true },
  ended: { ended: true },
  review: { review: true },
} as const;

/** Queries a list of jobs. `narrow`: by filters of the history. */
export function useJobs(
  which: keyof typeof wanted,
  narrow: FilterChoices<JobEnd>["query"] & NarrowedQuery = {},
) {
  const { filter } = useView();
  const [typed] = useDebouncedValue(filter.trim().slice(0, 64), typingMs);
  const [isCapped, cap] = useState(false);
  const search = isCapped ? typed : "";
  const asked = useQuery({
    queryKey: ["jobs", which, search, narrow],
    queryFn: ({ signal }) =>
      ask("GET /api/v1/jobs", {
        query: { limit: most, ...wanted[which], ...narrow, ...(search === "" ? {} : { search }) },
        signal,
      }),
    placeholderData: keepPreviousData,
  });
  if (!isCapped && (asked.data?.total ?? 0) > most) cap(true);
  return asked;
}
