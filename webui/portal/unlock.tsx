// Form for the password or PIN of a locked document. The secret is not stored.
import { Button, Group, PasswordInput, Stack, Text } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { callApi } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function UnlockForm({ job }: { readonly job: MyJobView & Required<Pick<MyJobView, "lock">> }) {
  const { say } = useWords();
  const client = useQueryClient();
  const [secret, setSecret] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () =>
      callApi("POST /api/v1/me/jobs/{job}/unlock", { params: { job: job.id }, body: { secret } }),
    onSettled: () => {
      setSecret("");
      void client.invalidateQueries({ queryKey: ["me"] });
    },
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack gap="sm">
        <Text size="sm">{say(`lock.${job.lock}.why`)}</Text>
        <ProblemNotice error={error} />
        <Group align="flex-end" gap="sm">
          <PasswordInput
            label={say(`lock.${job.lock}`)}
            value={secret}
            onChange={(event) => setSecret(event.currentTarget.value)}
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
