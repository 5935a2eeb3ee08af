// Select for the value of one print option.
import type { OptionChoiceView } from "../../daemon/features/printers/routes/print-options.ts";
import { optionLabel, optionValueLabel } from "../../daemon/words/option-labels.ts";
import { SelectField } from "./select-field.tsx";
import { useWords } from "./words.tsx";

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
