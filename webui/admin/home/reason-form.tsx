// Form that opens below a task and asks the operator for a reason or an answer.
import { Button, Group, TextInput } from "@mantine/core";
import { isNotEmpty, useForm } from "@mantine/form";
import { useAction } from "../../shared/actions.ts";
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
  const form = useForm({
    initialValues: { reason: "" },
    validate: { reason: isNotEmpty(say("home.reason.missing")) },
  });
  const { mutate, error, isPending } = useAction(send, { toast: () => done });
  return (
    <form onSubmit={form.onSubmit(({ reason }) => mutate(reason))}>
      <TextInput
        label={label}
        maxLength={200}
        autoComplete="off"
        autoFocus
        {...form.getInputProps("reason")}
      />
      <Group my="xs">
        <Button type="submit" variant="default" size="xs" loading={isPending}>
          {submit}
        </Button>
      </Group>
      <ProblemNotice error={error} />
    </form>
  );
}
