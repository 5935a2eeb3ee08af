// The only page of a browser that has signed in with a slip or a link: the person chooses their password.
import { Anchor, Text, Title } from "@mantine/core";
import { useState } from "react";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useApiAction } from "../actions.ts";
import { Form, FormFoot, PasswordField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { newPasswordProps } from "../limits.ts";
import { EntryCard } from "./entry-card.tsx";
import { useSignOut } from "./sign-out-action.tsx";

interface Props {
  readonly session: SessionView;
  readonly signOut: () => Promise<void>;
}

export function ChoosePasswordPage({ session: { name, login }, signOut }: Props) {
  const { leave, failure } = useSignOut(signOut);
  const { say } = useWords();
  const [password, setPassword] = useState("");
  const [repeated, setRepeated] = useState("");
  const [differs, setDiffers] = useState(false);
  const save = useApiAction("PUT /api/v1/me/password", {
    body: { password },
  });
  const field = {
    autoComplete: "new-password",
    size: "md",
    maxLength: newPasswordProps.maxLength,
    required: true,
    withAsterisk: false,
  };
  return (
    <EntryCard>
      <Form
        action={save}
        onSubmit={() => {
          setDiffers(password !== repeated);
          if (password === repeated) save.mutate();
        }}
      >
        <Title order={2} size="h3">
          {say("welcome.choose")}
        </Title>
        <Text className="wraps">{say("welcome.choose.hint", { name, login })}</Text>
        {/* Hidden login field, so that password managers save it with the password. */}
        <input type="text" name="username" autoComplete="username" value={login} readOnly hidden />
        <PasswordField
          {...field}
          label={say("welcome.password")}
          description={say("welcome.password.hint")}
          value={password}
          change={setPassword}
          minLength={newPasswordProps.minLength}
        />
        <PasswordField
          {...field}
          label={say("welcome.repeat")}
          value={repeated}
          change={setRepeated}
          error={differs && say("welcome.differs")}
        />
        <FormFoot
          label={say("welcome.save")}
          size="md"
          loading={save.isPending || save.isSuccess}
          row={false}
        />
        <Anchor component="button" type="button" size="sm" onClick={leave}>
          {say("welcome.leave")}
        </Anchor>
        {failure}
      </Form>
    </EntryCard>
  );
}
