// A drop-down field. It stands apart from the other choices, because it is too heavy for the portal's first view.

import { Select, type SelectProps } from "@mantine/core";
import { useKeptChoice } from "./draft-fields.ts";

interface SelectFieldProps<Value extends string> extends Omit<SelectProps, "value"> {
  readonly value: Value | null | undefined;
  readonly change: (value: Value) => void;
}

/** A drop-down whose choice cannot be taken back. */
export function SelectField<Value extends string>({
  value = null,
  change,
  ...props
}: SelectFieldProps<Value>) {
  return (
    <Select
      {...props}
      {...useKeptChoice(value, (kept) => kept !== null && change(kept))}
      value={value}
      allowDeselect={false}
      onChange={(chosen) => chosen !== null && change(chosen as Value)}
    />
  );
}
