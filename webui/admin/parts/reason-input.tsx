// Field for the reason of a payment or correction, which the user sees in their statement.
import { TextInput } from "@mantine/core";
import type { ComponentProps } from "react";
import { TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { useWords } from "../../shared/words.tsx";

interface Props extends Pick<ComponentProps<typeof TextInput>, "flex" | "disabled"> {
  readonly value: string;
  readonly change: (value: string) => void;
}

export function ReasonInput({ value, change, ...inputProps }: Props) {
  const { say } = useWords();
  return (
    <TextField
      label={say("admin.credit.reason")}
      description={say("admin.credit.reason.hint")}
      value={value}
      change={change}
      maxLength={maxLengthOf("POST /api/v1/users/{login}/top-ups", "reason")}
      {...inputProps}
    />
  );
}
