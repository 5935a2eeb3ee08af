// Form that asks the operator for a reason or an answer, and runs an action with it.
import { isNotEmpty } from "@mantine/form";
import type { ReactNode } from "react";
import { useFields } from "#shared/forms/fields.ts";
import { Form, type FormAction, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";

interface Props {
  readonly label: string;
  readonly description?: string;
  /** What the reason is given for, as {@link Form} takes it. */
  readonly record: unknown;
  readonly submit: string;
  readonly action: FormAction & { readonly mutate: (reason: string) => void };
  /** Further buttons. */
  readonly children?: ReactNode;
}

export function ReasonForm({ submit, record, action, children, ...field }: Props) {
  const { say } = useWords();
  const form = useFields({ reason: "" }, { validate: { reason: isNotEmpty(say("home.reason.missing")) } });
  return (
    <Form
      record={record}
      action={action}
      onSubmit={form.onSubmit(({ reason }) => action.mutate(reason.trim()))}
      gap="xs"
    >
      <TextField {...field} autoFocus data-autofocus {...form.bind("reason")} />
      <FormFoot label={submit}>{children}</FormFoot>
    </Form>
  );
}
