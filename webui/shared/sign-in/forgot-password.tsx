// "Forgot your password?": asks for a mailed link, where the site has mail.
import { Anchor, Card, Center, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "../actions.ts";
import { Form, FormFoot, TextField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { useApi } from "../queries.ts";

export function ForgotPassword() {
  const { say } = useWords();
  const [opened, setOpened] = useState(false);
  const [login, setLogin] = useState("");
  const ask = useApiAction("POST /api/v1/password-reset", { body: { login } }, { refetch: false });
  if (!useApi("GET /api/v1/session/services").data?.resetsPasswords) return null;
  if (!opened)
    return (
      <Center>
        <Anchor component="button" onClick={() => setOpened(true)}>
          {say("reset.open")}
        </Anchor>
      </Center>
    );
  return (
    <Card shadow="sm" p="lg">
      <Form action={ask}>
        <Text fw={650}>{say("reset.open")}</Text>
        <TextField
          label={say("reset.login")}
          value={login}
          change={(typed) => {
            setLogin(typed);
            ask.reset();
          }}
          autoComplete="username"
          isVerbatim
          size="md"
          required
          withAsterisk={false}
          autoFocus
        />
        {ask.isSuccess ? (
          <Text role="status">{say("reset.sent")}</Text>
        ) : (
          <FormFoot label={say("reset.send")} size="md" row={false} />
        )}
      </Form>
    </Card>
  );
}
