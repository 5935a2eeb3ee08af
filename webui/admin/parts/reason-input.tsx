// Field for the reason of a payment or correction, which the user sees in their statement.
import type { ComponentProps } from "react";
import { TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { useWords } from "../../shared/words.tsx";

export function ReasonInput(props: ComponentProps<typeof TextField>) {
  const { labelled } = useWords();
  return (
    <TextField
      {...labelled("admin.credit.reason")}
      maxLength={maxLengthOf("POST /api/v1/users/{login}/top-ups", "reason")}
      {...props}
    />
  );
}
