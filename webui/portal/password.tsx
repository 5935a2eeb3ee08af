// Form that changes the user's password. It requires the current one.
import { Button, Group, PasswordInput, Stack, Text } from "@mantine/core";
import { useForm } from "@mantine/form";
import { useApiAction } from "../shared/actions.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { CollapsibleSection } from "./collapsible-section.tsx";

export function PasswordForm() {
  const { say } = useWords();
  const form = useForm({ initialValues: { currentPassword: "", password: "" } });
  const { currentPassword, password } = form.values;
  const { mutate, error, isPending, isSuccess } = useApiAction(
    "PUT /api/v1/me/password",
    { body: { before: currentPassword, password } },
    {
      onSuccess: () => form.setFieldValue("password", ""),
      onSettled: () => form.setFieldValue("currentPassword", ""),
    },
  );
  return (
    <CollapsibleSection title={say("portal.mine.password")}>
      <form onSubmit={form.onSubmit(() => mutate())}>
        <Stack>
          <PasswordInput
            label={say("portal.mine.password.before")}
            {...form.getInputProps("currentPassword")}
            autoComplete="current-password"
            required
            withAsterisk={false}
          />
          <PasswordInput
            label={say("portal.mine.password.new")}
            {...form.getInputProps("password")}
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
