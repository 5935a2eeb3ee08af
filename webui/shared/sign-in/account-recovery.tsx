// The form in which an administrator spends a recovery code and chooses a new password.
import { Text, Title } from "@mantine/core";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useApiAction } from "../actions.ts";
import { useFields } from "../forms/fields.ts";
import { Form, FormFoot, PasswordField, TextField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { newPasswordProps } from "../limits.ts";

export function AccountRecovery({ entered }: { readonly entered: (session: SessionView) => void }) {
  const { say } = useWords();
  const form = useFields({ code: "", password: "" });
  const recover = useApiAction(
    "POST /api/v1/session/recovery",
    { body: form.values },
    { onSuccess: entered, refetch: false },
  );
  const field = { size: "md", required: true, withAsterisk: false };
  return (
    <Form action={recover}>
      <Title order={2} size="h3">
        {say("recovery.enter")}
      </Title>
      <TextField label={say("recovery.code")} isVerbatim autoFocus {...field} {...form.bind("code")} />
      <PasswordField
        label={say("recovery.password")}
        {...newPasswordProps}
        {...field}
        {...form.bind("password")}
      />
      <Text>{say("recovery.effects")}</Text>
      <FormFoot label={say("recovery.enter")} size="md" row={false} />
    </Form>
  );
}
