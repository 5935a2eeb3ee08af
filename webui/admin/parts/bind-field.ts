// Connects the console's own inputs to a form. Mantine's inputs use `form.getInputProps` instead.
import type { UseFormReturnType } from "@mantine/form";

/** Returns the `value` and `change` properties with which an input edits one field of `form`. */
export function bindField<Values, Name extends keyof Values>(form: UseFormReturnType<Values>, name: Name) {
  return {
    value: form.values[name],
    change: (value: Values[Name]): void => form.setValues({ ...form.getValues(), [name]: value }),
  };
}
