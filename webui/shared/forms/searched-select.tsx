// A drop-down that shows the first choices which match what is typed.
import type { ComboboxItem } from "@mantine/core";
import { containsAllWords, foldForSearch } from "#words/index.ts";
import { useWords } from "../languages/words.tsx";
import { SelectField } from "./select-field.tsx";

export type ChoiceProps = FieldProps & ({ readonly label: string } | { readonly "aria-label": string });

interface FieldProps {
  readonly description?: string;
  readonly value: string;
  readonly change: (value: string) => void;
  /** The choices. One with an empty value is the prompt to choose. */
  readonly data: readonly ComboboxItem[];
  /** Called with the typed text. Set it if the box can find more choices than `data` has. */
  readonly search?: (typed: string) => void;
  /** Makes the choice with an empty value, such as "None", one that the user can come back to. */
  readonly isOptional?: boolean;
  readonly flex?: number;
  readonly size?: "md";
  readonly disabled?: boolean;
}

const maxShown = 50;

export function SearchedSelect({ value, change, data, search, isOptional, ...props }: ChoiceProps) {
  const { say } = useWords();
  const chosen = data.find((choice) => choice.value === value)?.label;
  return (
    <SelectField
      {...props}
      value={value === "" && !isOptional ? null : value}
      placeholder={data.find((choice) => choice.value === "")?.label ?? ""}
      data={data.filter((choice) => isOptional || choice.value !== "")}
      change={change}
      onSearchChange={(typed) => search?.(typed === chosen ? "" : typed)}
      onFocus={(event) => event.currentTarget.select()}
      filter={({ options, search: typed }) => {
        const words = foldForSearch(typed).split(" ");
        const isFound = ({ label, value: name }: ComboboxItem): boolean =>
          containsAllWords(foldForSearch(`${label} ${name}`), words);
        return (options as ComboboxItem[]).filter(isFound).slice(0, maxShown);
      }}
      // If the list were in a React portal, a click on a choice would close the popover around this field.
      comboboxProps={{ keepMounted: false, withinPortal: false }}
      searchable
      nothingFoundMessage={say("table.none")}
    />
  );
}
