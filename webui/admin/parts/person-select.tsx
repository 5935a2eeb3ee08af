// User picker that works with any number of users, because the box searches as the text is typed.
import { Select } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { toSearch } from "../../shared/limits.ts";
import { useApi } from "../../shared/queries.ts";
import { useWords } from "../../shared/words.tsx";

const maxResults = 20;

interface Props {
  readonly label: string;
  readonly chosen: string | undefined;
  readonly choose: (login: string | undefined) => void;
}

export function PersonSelect({ label, chosen, choose }: Props) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const [search] = useDebouncedValue(toSearch(typed.replace(/ \(.*$/, "")), 150);
  const { data } = useApi("GET /api/v1/users", {
    query: { limit: maxResults, ...(search === "" ? {} : { search }) },
    isAbortable: true,
    keepsPrevious: true,
  });
  const people =
    data?.users.map(({ login, name }) => ({
      value: login,
      label: name === login ? login : `${name} (${login})`,
    })) ?? [];
  return (
    <Select
      label={label}
      placeholder={say("admin.person.search")}
      value={chosen ?? null}
      onChange={(login) => choose(login ?? undefined)}
      searchable
      searchValue={typed}
      onSearchChange={setTyped}
      // Do not filter in the browser: the box has already filtered the options.
      filter={({ options }) => options}
      data={
        chosen !== undefined && !people.some(({ value }) => value === chosen)
          ? [{ value: chosen, label: chosen }, ...people]
          : people
      }
      nothingFoundMessage={say("admin.person.none")}
      clearable
      clearButtonProps={{ "aria-label": say("admin.clear") }}
    />
  );
}
