// Form that opens below a task and asks the operator for a reason or an answer.
import { Group } from "@mantine/core";
import { isNotEmpty } from "@mantine/form";
import { useAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { Form, SubmitButton, TextField } from "../../shared/form.tsx";
import { maxLengthOf } from "../../shared/limits.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly label: string;
  readonly submit: string;
  readonly send: (reason: string) => Promise<unknown>;
  /** The confirmation that is shown once the form has been sent. */
  readonly done: string;
}

export function ReasonForm({ label, submit, send, done }: Props) {
  const { say } = useWords();
  const form = useFields({ reason: "" }, { validate: { reason: isNotEmpty(say("home.reason.missing")) } });
  const action = useAction(send, { toast: () => done });
  return (
    <Form action={action} onSubmit={form.onSubmit(({ reason }) => action.mutate(reason))} gap={0}>
      <TextField
        label={label}
        maxLength={maxLengthOf("PUT /api/v1/refund-requests/{reservation}", "reason")}
        autoComplete="off"
        autoFocus
        {...form.bind("reason")}
      />
      <Group my="xs">
        <SubmitButton variant="default" size="xs">
          {submit}
        </SubmitButton>
      </Group>
      <ProblemNotice error={action.error} />
    </Form>
  );
}
