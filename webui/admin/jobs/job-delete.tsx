// Form for deleting other people's jobs. It needs a reason, which the owners see, and can be undone for ten
// seconds.
import { Text } from "@mantine/core";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { formatJobTitle } from "./job-words.ts";

interface Props {
  readonly jobs: readonly JobView[];
  readonly remove: (reason: string) => void;
  readonly isPending: boolean;
  readonly error: unknown;
  /** Focuses the reason when the form opens. */
  readonly focus?: boolean;
}

/** Form that asks why the jobs are being deleted, and calls `remove` only once a reason is given. */
export function DeleteJobsForm({ jobs, remove, isPending, error, focus = false }: Props) {
  const words = useWords();
  const { say } = words;
  const form = useFields({ reason: "" });
  const { reason } = form.values;
  const [singleJob] = jobs.length === 1 ? jobs : [];
  const owners = [...new Set(jobs.flatMap(({ login, userName = login }) => userName ?? []))].join(", ");
  return (
    <Form
      action={{ isPending, error: error as Error | null }}
      record={jobs.map(({ id }) => id)}
      isReady={reason.trim() !== ""}
      onSubmit={() => remove(reason.trim())}
      gap="xs"
    >
      {focus && (
        <Text dir="auto">{singleJob ? `${formatJobTitle(words, singleJob)} · ${owners}` : owners}</Text>
      )}
      <TextField
        label={say("acts.jobs.delete.reason")}
        description={say("acts.jobs.delete.hint")}
        aria-required
        {...form.bind("reason")}
        maxLength={maxLengthOf("POST /api/v1/jobs/acts", "what.reason")}
        data-autofocus={focus || undefined}
      />
      <ProblemNotice error={error} />
      <SubmitButton variant="default" c="var(--quoin-danger)" loading={isPending} w="fit-content">
        {say("admin.jobs.delete", { n: jobs.length })}
      </SubmitButton>
    </Form>
  );
}
