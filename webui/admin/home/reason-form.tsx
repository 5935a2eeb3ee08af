// Form of one sentence that opens below a task.
import { Button, Group, TextInput } from "@mantine/core";
import { isNotEmpty, useForm } from "@mantine/form";
import { useAction } from "../../shared/actions.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useToast } from "../../shared/toast.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly label: string;
  readonly submit: string;
  readonly send: (reason: string) => Promise<unknown>;
  /** The message that confirms the act. */
  readonly done: string;
}

export function ReasonForm({ label, submit, send, done }: Props) {
  const { say } = useWords();
  const showToast = useToast();
  const form = useForm({
    initialValues: { reason: "" },
    validate: { reason: isNotEmpty(say("home.reason.missing")) },
  });
  const { mutate, error, isPending } = useAction(send, () => showToast({ sentence: done }));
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
