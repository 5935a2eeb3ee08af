// Finds a waiting job by its title, in a list that is longer than a page.
import { Text } from "@mantine/core";
import { useDebouncedCallback } from "@mantine/hooks";
import { useState } from "react";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { type JobPagesProps, jobsPerPage } from "./job-pages.tsx";

export function JobSearch({ list, pages: { setSearch, query } }: JobPagesProps) {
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
