// User picker that works with any number of users, because the box searches as the text is typed.

import { Select } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { type KeyboardEvent, useEffect, useState } from "react";
import { useKeptChoice } from "#shared/forms/draft-fields.ts";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { toSearch } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";

const maxResults = 20;

interface Props {
  readonly label: string;
  /** Set if only screen readers get the label. */
  readonly isBare?: true;
  readonly autoFocus?: true;
  /** Set where a visitor's code may stand for a login. */
  readonly takesCode?: true;
  readonly "aria-required"?: boolean;
  readonly chosen: string | undefined;
  readonly choose: (login: string | undefined) => void;
}

export function PersonSelect({ label, isBare, chosen, choose, autoFocus, takesCode, ...rest }: Props) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const [isOpen, setOpen] = useState(false);
  const [entered, setEntered] = useState<string>();
  const wanted = toSearch(typed.replace(/ \(.*$/, ""));
  const [search] = useDebouncedValue(wanted, 150);
  const { data, isPlaceholderData } = useApi("GET /api/v1/users", {
    query: { limit: maxResults, ...(search === "" ? {} : { search }) },
    isAbortable: true,
    keepsPrevious: true,
  });
  const people =
    data?.users.map(({ login, name }) => ({
      value: login,
      label: name === login ? login : `${name} (${login})`,
    })) ?? [];
  const code = wanted.replace(/\s/g, "");
  if (takesCode && /^\d{6,}$/.test(code) && !people.some(({ value }) => value === code))
    people.push({ value: code, label: `${code} (${say("visitors.code")})` });
  // Enter takes the typed login or else the only match, once the box has answered for all that was typed.
  useEffect(() => {
    if (entered !== search || !data || isPlaceholderData) return;
    setEntered(undefined);
    const { users } = data;
    const meant = users.length === 1 ? users[0] : users.find(({ login }) => login === search);
    setOpen(!meant);
    if (meant) choose(meant.login);
  });
  const onKeyDown = (event: KeyboardEvent): void => {
    const isChosen = people.some(({ value, label }) => value === chosen && label === typed);
    // The list itself handles Enter on a person whom the arrow keys have reached.
    if (event.key !== "Enter" || event.defaultPrevented || !isOpen || isChosen || wanted === "") return;
    event.preventDefault();
    setEntered(wanted);
  };
  return (
    <Select
      {...(isBare ? { "aria-label": label } : { label })}
      {...mistakeOf(rest["aria-required"] && chosen === undefined && say("mistake.options"))}
      {...rest}
      {...useKeptChoice(chosen ?? null, (login) => choose(login ?? undefined))}
      placeholder={say("admin.person.search")}
      value={chosen ?? null}
      onChange={(login) => choose(login ?? undefined)}
      // Within a popover, a click on a list in a portal would count as a click outside.
      comboboxProps={{ withinPortal: false }}
      autoFocus={autoFocus}
      searchable
      searchValue={typed}
      onSearchChange={(text) => {
        setTyped(text);
        setEntered(undefined);
      }}
      dropdownOpened={isOpen}
      onDropdownOpen={() => setOpen(true)}
      onDropdownClose={() => setOpen(false)}
      wrapperProps={{ onKeyDown }}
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
