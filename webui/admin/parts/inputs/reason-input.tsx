// Field for the reason of a payment or correction, which the user sees in their statement.
import type { ComponentProps } from "react";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";

export function ReasonInput(props: ComponentProps<typeof TextField>) {
  const { labelled } = useWords();
  return (
    <TextField
      {...labelled("admin.credit.reason")}
      maxLength={maxLengthOf("POST /api/v1/users/{login}/top-ups", "reason")}
      required
      {...props}
    />
  );
}
