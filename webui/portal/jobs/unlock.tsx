// Form for the password or PIN of a locked document. The secret is not stored.
import { Group, Text } from "@mantine/core";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, PasswordField, SubmitButton } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

export function UnlockForm({ job }: { readonly job: MyJobView & Required<Pick<MyJobView, "lock">> }) {
  const { say } = useWords();
  const form = useFields({ secret: "" });
  const { secret } = form.values;
  const unlock = useApiAction(
    "POST /api/v1/me/jobs/{job}/unlock",
    { params: { job: job.id }, body: { secret } },
    { onSettled: () => form.setFieldValue("secret", "") },
  );
  return (
    <Form action={unlock} gap="sm">
      <Text size="sm">{say(`lock.${job.lock}.why`)}</Text>
      <ProblemNotice error={unlock.error} />
      <Group align="flex-end" gap="sm">
        <PasswordField
          label={say(`lock.${job.lock}`)}
          {...form.bind("secret")}
          autoComplete="off"
          required
          withAsterisk={false}
          size="md"
          flex={1}
          miw={180}
        />
        <SubmitButton size="md">{say("lock.open")}</SubmitButton>
      </Group>
    </Form>
  );
}
