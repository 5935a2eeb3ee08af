// Form for a waiting job's custom fields, as defined by the administrator.
import { Button, Select, Stack, TextInput } from "@mantine/core";
import { useForm } from "@mantine/form";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { useApiAction } from "../shared/actions.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function JobFields({ job }: { readonly job: MyJobView }) {
  const { say } = useWords();
  // The form holds only the fields that the user changed, so the others follow the job.
  const form = useForm<{ typed: Record<string, string> }>({ initialValues: { typed: {} } });
  const { typed } = form.values;
  const { mutate, error, isPending } = useApiAction(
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
    <form onSubmit={form.onSubmit(() => mutate())}>
      <Stack gap="sm">
        {extras.map(({ name, title, required, choices }) =>
          choices ? (
            <Select
              key={name}
              size="md"
              label={title}
              required={required}
              data={choices}
              value={textOf(name) || null}
              allowDeselect={!required}
              onChange={(value) => setField(name, value ?? "")}
            />
          ) : (
            <TextInput
              key={name}
              size="md"
              label={title}
              required={required}
              maxLength={100}
              value={textOf(name)}
              onChange={(event) => setField(name, event.currentTarget.value)}
            />
          ),
        )}
        <Button
          type="submit"
          size="md"
          variant="default"
          loading={isPending}
          disabled={isMissing || Object.keys(typed).length === 0}
        >
          {say("job.fields.save")}
        </Button>
        <ProblemNotice error={error} />
      </Stack>
    </form>
  );
}
