// Fields for several values, which take part in their form's draft.
import { MultiSelect, type MultiSelectProps, TagsInput, type TagsInputProps } from "@mantine/core";
import { useKeptChoice } from "#shared/forms/draft-fields.ts";

export function TagsField(props: TagsInputProps) {
  return <TagsInput {...props} {...useKeptChoice(props.value ?? [], (tags) => props.onChange?.(tags))} />;
}

export function MultiSelectField(props: MultiSelectProps) {
  return (
    <MultiSelect {...props} {...useKeptChoice(props.value ?? [], (chosen) => props.onChange?.(chosen))} />
  );
}
