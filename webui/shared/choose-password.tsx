// The only page of a browser that has signed in with a slip or a link: the person chooses their password.
import { Anchor, Button, PasswordInput, Stack, Text, Title } from "@mantine/core";
import { useState } from "react";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { useApiAction } from "./actions.ts";
import { EntryCard } from "./entry-card.tsx";
import { ProblemNotice } from "./states.tsx";
import { useWords } from "./words.tsx";

interface Props {
  readonly session: SessionView;
  readonly signOut: () => Promise<void>;
}

export function ChoosePasswordPage({ session: { name, login }, signOut }: Props) {
  const { say } = useWords();
  const [password, setPassword] = useState("");
  const [repeated, setRepeated] = useState("");
  const [differs, setDiffers] = useState(false);
  const { mutate, error, isPending, isSuccess } = useApiAction("PUT /api/v1/me/password", {
    body: { password },
  });
  const field = {
    autoComplete: "new-password",
    size: "md",
    maxLength: 256,
    required: true,
    withAsterisk: false,
  };
  return (
    <EntryCard>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          setDiffers(password !== repeated);
          if (password === repeated) mutate();
        }}
      >
        <Stack>
          <Title order={2} size="h3">
            {say("welcome.choose")}
          </Title>
          <Text style={{ overflowWrap: "anywhere" }}>{say("welcome.choose.hint", { name, login })}</Text>
          {/* Hidden login field, so that password managers save it with the password. */}
          <input type="text" name="username" autoComplete="username" value={login} readOnly hidden />
          <PasswordInput
            {...field}
            label={say("welcome.password")}
            description={say("welcome.password.hint")}
            value={password}
            onChange={(event) => setPassword(event.currentTarget.value)}
            minLength={8}
          />
          <PasswordInput
            {...field}
            label={say("welcome.repeat")}
            value={repeated}
            onChange={(event) => setRepeated(event.currentTarget.value)}
            error={differs && say("welcome.differs")}
          />
          <ProblemNotice error={error} />
          <Button type="submit" size="md" loading={isPending || isSuccess}>
            {say("welcome.save")}
          </Button>
          <Anchor component="button" type="button" size="sm" onClick={() => void signOut()}>
            {say("welcome.leave")}
          </Anchor>
        </Stack>
      </form>
    </EntryCard>
  );
}
