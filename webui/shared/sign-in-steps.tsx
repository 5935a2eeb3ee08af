// Further steps of signing in: after a service has sent the browser back, and for the code of a second factor.
import { Anchor, Button, Center, Loader, Stack, TextInput, Title } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { ask, Problem } from "./api.ts";
import { restoreWanted, takeArrival } from "./arrival.ts";
import { defined } from "./defined.ts";
import { Needs, ProblemNotice } from "./states.tsx";
import { useWords } from "./words.tsx";

interface ArrivalProps {
  readonly entered: (session: SessionView) => void;
  /** Content for the case that the service signed no user in. */
  readonly children: ReactNode;
}

/** Asks for the session that a service has proven. */
export function ArrivalStep({ entered, children }: ArrivalProps) {
  const { say } = useWords();
  const [arrival] = useState(() => {
    const arrived = takeArrival();
    restoreWanted();
    return arrived;
  });
  const proof = arrival?.proof;
  const enter = (code?: string) =>
    ask("POST /api/v1/session/entry", { body: { proof: proof ?? "", ...defined({ code }) } });
  const { mutate, error } = useMutation({ mutationFn: () => enter(), onSuccess: entered });
  const begin = useEffectEvent(() => {
    if (proof !== undefined) mutate();
  });
  useEffect(() => begin(), []);
  if (error instanceof Problem && error.code === "second-factor-needed")
    return <CodeStep send={enter} entered={entered} />;
  if (proof !== undefined && !error)
    return (
      <Center mih={240}>
        <Loader aria-label={say("page.loading")} />
      </Center>
    );
  return (
    <Stack>
      {arrival?.refusal && <Needs role="alert">{say(arrival.refusal as "refused.sign-in-over")}</Needs>}
      <ProblemNotice error={error} />
      {children}
    </Stack>
  );
}

interface CodeProps {
  readonly send: (code: string) => Promise<SessionView>;
  readonly entered: (session: SessionView) => void;
}

/** Form for the code of a second factor; a refused code is cleared. */
export function CodeStep({ send, entered }: CodeProps) {
  const { say } = useWords();
  const [code, setCode] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => send(code),
    onSuccess: entered,
    onError: () => setCode(""),
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <Title order={2} size="h3">
          {say("factor.title")}
        </Title>
        <TextInput
          label={say("sign-in.code")}
          description={say("sign-in.code.hint")}
          value={code}
          onChange={(event) => setCode(event.currentTarget.value)}
          autoComplete="one-time-code"
          autoCapitalize="none"
          spellCheck={false}
          size="md"
          maxLength={40}
          required
          withAsterisk={false}
          autoFocus
        />
        <ProblemNotice error={error} />
        <Button type="submit" size="md" loading={isPending}>
          {say("sign-in.enter")}
        </Button>
        <Anchor component="button" type="button" size="sm" onClick={() => location.reload()}>
          {say("sign-in.again")}
        </Anchor>
      </Stack>
    </form>
  );
}
