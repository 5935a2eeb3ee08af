// Form for the password or PIN of a locked document. The secret is not stored.
import { Button, Group, PasswordInput, Stack, Text } from "@mantine/core";
import { useForm } from "@mantine/form";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { useApiAction } from "../shared/actions.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function UnlockForm({ job }: { readonly job: MyJobView & Required<Pick<MyJobView, "lock">> }) {
  const { say } = useWords();
  const form = useForm({ initialValues: { secret: "" } });
  const { secret } = form.values;
  const { mutate, error, isPending } = useApiAction(
    "POST /api/v1/me/jobs/{job}/unlock",
    { params: { job: job.id }, body: { secret } },
    { onSettled: () => form.setFieldValue("secret", "") },
  );
  return (
    <form onSubmit={form.onSubmit(() => mutate())}>
      <Stack gap="sm">
        <Text size="sm">{say(`lock.${job.lock}.why`)}</Text>
        <ProblemNotice error={error} />
        <Group align="flex-end" gap="sm">
          <PasswordInput
            label={say(`lock.${job.lock}`)}
            {...form.getInputProps("secret")}
            autoComplete="off"
            required
            withAsterisk={false}
            size="md"
            flex={1}
            miw={180}
          />
          <Button type="submit" size="md" loading={isPending}>
            {say("lock.open")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
