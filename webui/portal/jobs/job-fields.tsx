// Form for a waiting job's custom fields, as defined by the administrator.
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton } from "#shared/forms/form.tsx";
import { JobFieldInput } from "#shared/forms/job-field-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

export function JobFields({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  // The form holds only the fields that the user changed, so the others follow the job.
  const form = useFields<{ typed: Record<string, string> }>({ typed: {} });
  const { typed } = form.values;
  const save = useApiAction(
    "PATCH /api/v1/me/jobs/{job}",
    { params: { job: job.id }, body: { fields: typed } },
    { onSuccess: () => form.reset(), refetch: "awaited" },
  );
  const { extras = [] } = job;
  const textOf = (name: string): string => typed[name] ?? job.fields?.[name] ?? "";
  const setField = (name: string, value: string): void =>
    form.setValues({ typed: { ...typed, [name]: value } });
  const isMissing = extras.some(({ name, required }) => required && textOf(name).trim() === "");
  return (
    <Form record={job.id} action={save} isReady={!isMissing && Object.keys(typed).length > 0} gap="sm">
      {extras.map((field) => (
        <JobFieldInput
          key={field.name}
          field={field}
          value={textOf(field.name)}
          change={(text) => setField(field.name, text)}
        />
      ))}
      <SubmitButton size="md" variant="default">
        {say("job.fields.save")}
      </SubmitButton>
      <ProblemNotice error={save.error} />
    </Form>
  );
}
