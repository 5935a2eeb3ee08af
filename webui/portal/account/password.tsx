// Form that changes the user's password. It requires the current one.
import { Group, Text } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, PasswordField, SubmitButton } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { newPasswordProps } from "#shared/limits.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function PasswordForm() {
  const { say } = useWords();
  const form = useFields({ currentPassword: "", password: "" });
  const { currentPassword, password } = form.values;
  const save = useApiAction(
    "PUT /api/v1/me/password",
    { body: { before: currentPassword, password } },
    {
      onSuccess: () => form.setFieldValue("password", ""),
      onSettled: () => form.setFieldValue("currentPassword", ""),
    },
  );
  return (
    <CollapsibleSection title={say("portal.mine.password")}>
      <Form action={save}>
        <PasswordField
          label={say("portal.mine.password.before")}
          {...form.bind("currentPassword")}
          autoComplete="current-password"
          required
          withAsterisk={false}
        />
        <PasswordField
          label={say("portal.mine.password.new")}
          {...form.bind("password")}
          {...newPasswordProps}
          required
          withAsterisk={false}
        />
        <ProblemNotice error={save.error} />
        {save.isSuccess && <Text role="status">{say("portal.mine.password.done")}</Text>}
        <Group>
          <SubmitButton variant="default">{say("portal.mine.set")}</SubmitButton>
        </Group>
      </Form>
    </CollapsibleSection>
  );
}
