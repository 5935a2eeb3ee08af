// Field for a text of several lines.
import { Textarea, type TextareaProps } from "@mantine/core";
import type { Bound } from "#shared/forms/form.tsx";

export function TextareaField({ change, ...props }: Omit<TextareaProps, "value"> & Bound<string>) {
  return <Textarea {...props} onChange={(event) => change(event.currentTarget.value)} />;
}
