// Shows a long list of jobs a page at a time, since each job comes with its price at every printer.
import { Button } from "@mantine/core";
import { useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";

export const jobsPerPage = 25;
/** The box prices at most this many jobs together. The others are found by their title. */
const maxShownJobs = 100;

export function useJobPages() {
  const [limit, setLimit] = useState(jobsPerPage);
  const [search, setSearch] = useState("");
  return {
    setSearch,
    query: { limit, ...(search === "" ? {} : { search }) },
    showMore: limit < maxShownJobs ? () => setLimit(limit + jobsPerPage) : undefined,
  };
}

export interface JobPagesProps {
  readonly list: { readonly jobs: readonly unknown[]; readonly total?: number } | undefined;
  readonly pages: ReturnType<typeof useJobPages>;
}

export function MoreJobs({ list, pages: { showMore, query } }: JobPagesProps) {
  const { say } = useWords();
  const n = list?.jobs.length ?? 0;
  const total = list?.total ?? 0;
  if (total <= n) return null;
  return (
    <>
      <Hint ta="center" role="status">
        {say(showMore ? "table.shown" : "table.capped", { n, total })}
      </Hint>
      {showMore && (
        <Button variant="default" loading={n < query.limit} onClick={showMore}>
          {say("page.more")}
        </Button>
      )}
    </>
  );
}
