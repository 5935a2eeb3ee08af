// Select for the value of one print option.
import type { OptionChoiceView } from "#features/printers/routes/print-options.ts";
import { optionLabel, optionValueLabel } from "#words/printing/option-labels.ts";
import { useWords } from "../languages/words.tsx";
import { SelectField } from "./select-field.tsx";

interface Props {
  readonly choice: OptionChoiceView;
  readonly onChange: (value: string) => void;
}

/** Shows an option with its values, in the page's language. */
export function OptionSelect({ choice: { name, value, values }, onChange }: Props) {
  const { language } = useWords();
  return (
    <SelectField
      label={optionLabel(language, name)}
      value={value}
      data={values.map((each) => ({ value: each, label: optionValueLabel(language, name, each) }))}
      change={onChange}
    />
  );
}
