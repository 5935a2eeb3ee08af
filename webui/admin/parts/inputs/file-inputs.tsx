// The button and the field with which a user chooses files.

import {
  Button,
  type ButtonProps,
  FileButton,
  type FileButtonProps,
  FileInput,
  type FileInputProps,
} from "@mantine/core";
import { IconUpload } from "@tabler/icons-react";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";

const icon = <IconUpload size={18} aria-hidden />;

export function UploadButton<Many extends boolean = false>({
  onChange,
  accept = "",
  multiple,
  ...button
}: Pick<FileButtonProps<Many>, "onChange" | "accept" | "multiple"> & ButtonProps) {
  return (
    <FileButton<Many> onChange={onChange} accept={accept} {...(multiple && { multiple })}>
      {(props) => <Button variant="default" leftSection={icon} {...props} {...button} />}
    </FileButton>
  );
}

export function FileField<Many extends boolean = false>({
  "aria-required": isNeeded,
  ...props
}: FileInputProps<Many>) {
  const { say } = useWords();
  return (
    <FileInput
      {...mistakeOf(isNeeded && [props.value ?? []].flat().length === 0 && say("admin.file.needed"))}
      clearable
      leftSection={icon}
      clearButtonProps={{ "aria-label": say("page.close") }}
      styles={{ placeholder: { color: "var(--mantine-color-dimmed)" } }}
      {...props}
    />
  );
}
