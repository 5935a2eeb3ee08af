// Later steps of signing in: the return from a single sign-on service, and the second factor.
import { Anchor, Center, Loader, Stack, Text, Title } from "@mantine/core";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { Assertion } from "#features/sign-in/routes/passkey-shapes.ts";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useAction } from "../actions.ts";
import { callApi, Problem } from "../api.ts";
import { Form, FormFoot, TextField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "../layout/states.tsx";
import { maxLengthOf } from "../limits.ts";
import { isOwnDevice } from "./own-device.tsx";
import { PasskeyButton } from "./passkey-button.tsx";
import { consumeSignInResult, restoreReturnUrl } from "./sign-in-return.ts";
import { signWithPasskey } from "./webauthn.ts";

interface SignInReturnStepProps {
  readonly entered: (session: SessionView) => void;
  /** Shown if the single sign-on service did not sign anyone in. */
  readonly children: ReactNode;
}

/** Completes a single sign-on: exchanges the one-time token that the browser returned with for a session. */
export function SignInReturnStep({ entered, children }: SignInReturnStepProps) {
  const { say } = useWords();
  const [result] = useState(() => {
    const consumed = consumeSignInResult();
    restoreReturnUrl();
    return consumed;
  });
  const proof = result?.proof;
  const openSession = (answer: FactorAnswer) =>
    callApi("POST /api/v1/session/entry", {
      body: { proof: proof ?? "", ownDevice: isOwnDevice(), ...answer },
    });
  const { mutate, error } = useAction(() => openSession({}), { onSuccess: entered, refetch: false });
  const begin = useEffectEvent(() => {
    if (proof !== undefined) mutate();
  });
  useEffect(() => begin(), []);
  if (error instanceof Problem && error.code === "second-factor-needed")
    return <CodeStep asked={error} send={openSession} entered={entered} />;
  if (proof !== undefined && !error)
    return (
      <Center mih={240}>
        <Loader aria-label={say("page.loading")} />
      </Center>
    );
  return (
    <Stack>
      {result?.refusal && (
        <ErrorAlert role="alert">{say(result.refusal as "refused.sign-in-over")}</ErrorAlert>
      )}
      <ProblemNotice error={error} />
      {children}
    </Stack>
  );
}

interface FactorAnswer {
  readonly code?: string;
  readonly passkey?: Assertion;
}

interface CodeProps {
  /** The refusal that asked for the second factor. It tells which ones the user has. */
  readonly asked: Problem;
  readonly send: (answer: FactorAnswer) => Promise<SessionView>;
  readonly entered: (session: SessionView) => void;
}

/** Repeats the first step, since each attempt needs a new challenge, and answers that with a passkey. */
const signInByPasskey = (send: CodeProps["send"]): Promise<SessionView> =>
  send({}).catch(async (error: unknown) => {
    const options = error instanceof Problem ? error.with.passkey : undefined;
    if (options === undefined) throw error;
    return send({ passkey: await signWithPasskey(JSON.parse(options)) });
  });

/** Asks for the second factor: a passkey or a code. A refused code is cleared. */
export function CodeStep({ asked, send, entered }: CodeProps) {
  const { app, passkey, hosts } = asked.with;
  const { say } = useWords();
  const [code, setCode] = useState("");
  const signIn = useAction(() => send({ code }), {
    onSuccess: entered,
    onError: () => setCode(""),
    refetch: false,
  });
  return (
    <Form action={signIn}>
      <Title order={2} size="h3">
        {say("factor.title")}
      </Title>
      {passkey !== undefined && (
        <PasskeyButton ask={() => signInByPasskey(send)} done={entered} variant="filled" />
      )}
      {hosts !== undefined && <Text>{say("sign-in.passkey.elsewhere", { hosts })}</Text>}
      <TextField
        label={say(app === "no" ? "sign-in.recovery" : "sign-in.code")}
        description={say(app === "no" ? "sign-in.recovery.hint" : "sign-in.code.hint")}
        value={code}
        change={setCode}
        autoComplete="one-time-code"
        isVerbatim
        size="md"
        maxLength={maxLengthOf("POST /api/v1/session", "code")}
        required
        withAsterisk={false}
        autoFocus={passkey === undefined}
      />
      <FormFoot
        label={say("sign-in.enter")}
        variant={passkey === undefined ? "filled" : "default"}
        size="md"
        row={false}
      />
      <Anchor component="button" type="button" size="sm" onClick={() => location.reload()}>
        {say("sign-in.again")}
      </Anchor>
    </Form>
  );
}
