// Select for the value of one print option.
import { Select } from "@mantine/core";
import type { OptionChoiceView } from "../../daemon/features/printers/routes/print-options.ts";
import { optionLabel, optionValueLabel } from "../../daemon/words/option-labels.ts";
import { useWords } from "./words.tsx";

interface Props {
  readonly choice: OptionChoiceView;
  readonly onChange: (value: string) => void;
}

/** Shows an option with its values, in the page's language. */
export function OptionSelect({ choice: { name, value, values }, onChange }: Props) {
  const { language } = useWords();
  return (
    <Select
      label={optionLabel(language, name)}
      value={value}
      data={values.map((each) => ({ value: each, label: optionValueLabel(language, name, each) }))}
      allowDeselect={false}
      onChange={(chosen) => chosen !== null && onChange(chosen)}
    />
  );
}
