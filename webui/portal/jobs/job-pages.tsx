// Shows a long list of jobs a page at a time, since each job comes with its price at every printer.
import { Button, Text } from "@mantine/core";
import { useDebouncedCallback } from "@mantine/hooks";
import { useState } from "react";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";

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

interface Props {
  readonly list: { readonly jobs: readonly unknown[]; readonly total?: number } | undefined;
  readonly pages: ReturnType<typeof useJobPages>;
}

export function JobSearch({ list, pages: { setSearch, query } }: Props) {
  const { say } = useWords();
  // The text stays here until the typing pauses, so that a key does not redraw every job.
  const [typed, setTyped] = useState("");
  const searchSoon = useDebouncedCallback(setSearch, 300);
  if (typed === "" && query.search === undefined && (list?.total ?? 0) <= jobsPerPage) return null;
  return (
    <>
      <SearchField
        size="md"
        maxLength={maxLengthOf("GET /api/v1/me/jobs", "search")}
        value={typed}
        change={(text) => {
          setTyped(text);
          searchSoon(text.trim());
        }}
      />
      {list?.total === 0 && <Text>{say("table.none")}</Text>}
    </>
  );
}

export function MoreJobs({ list, pages: { showMore, query } }: Props) {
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
