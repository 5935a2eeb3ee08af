// Form that changes the user's password. It requires the current one.
import { Button, Group, PasswordInput, Stack, Text } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { callApi } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { CollapsibleSection } from "./collapsible-section.tsx";

export function PasswordForm() {
  const { say } = useWords();
  const client = useQueryClient();
  const [currentPassword, setCurrentPassword] = useState("");
  const [password, setPassword] = useState("");
  const { mutate, error, isPending, isSuccess } = useMutation({
    mutationFn: () => callApi("PUT /api/v1/me/password", { body: { before: currentPassword, password } }),
    onSuccess: () => {
      setPassword("");
      void client.invalidateQueries({ queryKey: ["me", "browsers"] });
    },
    onSettled: () => setCurrentPassword(""),
  });
  return (
    <CollapsibleSection title={say("portal.mine.password")}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          mutate();
        }}
      >
        <Stack>
          <PasswordInput
            label={say("portal.mine.password.before")}
            value={currentPassword}
            onChange={(event) => setCurrentPassword(event.currentTarget.value)}
            autoComplete="current-password"
            required
            withAsterisk={false}
          />
          <PasswordInput
            label={say("portal.mine.password.new")}
            value={password}
            onChange={(event) => setPassword(event.currentTarget.value)}
            autoComplete="new-password"
            minLength={8}
            required
            withAsterisk={false}
          />
          <ProblemNotice error={error} />
          {isSuccess && <Text role="status">{say("portal.mine.password.done")}</Text>}
          <Group>
            <Button type="submit" variant="default" loading={isPending}>
              {say("portal.mine.set")}
            </Button>
          </Group>
        </Stack>
      </form>
    </CollapsibleSection>
  );
}
