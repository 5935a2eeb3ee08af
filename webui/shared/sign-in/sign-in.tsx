// The sign-in page of the portal and the console.
import { Alert, Button, Card, Group, Text, Title } from "@mantine/core";
import { IconDoorExit } from "@tabler/icons-react";
import { useState } from "react";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useApiAction } from "../actions.ts";
import { callApi, Problem } from "../api.ts";
import { Form, FormFoot, PasswordField, TextField } from "../forms/form.tsx";
import { HelpLink } from "../help.tsx";
import { LanguageChoice } from "../languages/language-choice.tsx";
import { useWords } from "../languages/words.tsx";
import { EstablishmentMark } from "../layout/establishment-mark.tsx";
import { lazyComponent } from "../layout/lazy-component.tsx";
import { LoneFrame } from "../layout/lone-frame.tsx";
import { Hint, SuccessAlert } from "../layout/states.tsx";
import { useApi } from "../queries.ts";
import { TrustLink } from "../trust-link.tsx";
import { isOwnDevice, OwnDeviceChoice } from "./own-device.tsx";

const SignInReturnStep = lazyComponent(() =>
  import("./sign-in-steps.tsx").then((file) => file.SignInReturnStep),
);
const CodeStep = lazyComponent(() => import("./sign-in-steps.tsx").then((file) => file.CodeStep));
const SignInServiceButtons = lazyComponent(() =>
  import("./sign-in-services.tsx").then((file) => file.SignInServiceButtons),
);
const AccountRecovery = lazyComponent(() =>
  import("./account-recovery.tsx").then((file) => file.AccountRecovery),
);
const ForgotPassword = lazyComponent(() =>
  import("./forgot-password.tsx").then((file) => file.ForgotPassword),
);
const PublicLinks = lazyComponent(() => import("./without-account.tsx").then((file) => file.PublicLinks));
const Registration = lazyComponent(() => import("./register.tsx").then((file) => file.Registration));

interface Props {
  readonly entered: (session: SessionView) => void;
  /** Notice that explains why the user must sign in. */
  readonly why?: string | undefined;
  /** Set if a session has ended on this page. */
  readonly hasEnded: boolean;
}

export function SignInPage({ entered, why, hasEnded }: Props) {
  const { say } = useWords();
  const [isReturning] = useState(() => location.hash.startsWith("#sign-in="));
  const [isRecovering, setRecovering] = useState(false);
  const isConsole = location.pathname.startsWith("/admin");
  const form = isRecovering ? <AccountRecovery entered={entered} /> : <SignInForm entered={entered} />;
  return (
    <LoneFrame>
      <EstablishmentMark size={56} isStacked as="h1" />
      {why !== undefined && !hasEnded && <SuccessAlert>{why}</SuccessAlert>}
      {hasEnded && (
        <Alert color="yellow" icon={<IconDoorExit aria-hidden />} role="alert">
          <Text fw={650}>{say("sign-in.ended")}</Text>
          {why ?? say("sign-in.ended.hint")}
        </Alert>
      )}
      <Card shadow="sm" p="lg">
        {isReturning ? <SignInReturnStep entered={entered}>{form}</SignInReturnStep> : form}
      </Card>
      {!isConsole && <ForgotPassword />}
      <Registration entered={entered} />
      {!isConsole && <PublicLinks />}
      {isConsole && (
        <Button variant="subtle" color="gray" onClick={() => setRecovering(!isRecovering)}>
          {say(isRecovering ? "recovery.back" : "recovery.lost")}
        </Button>
      )}
      <Group justify="center">
        <LanguageChoice />
        <HelpLink place={isRecovering ? "what-to-do#password-lost" : "portal#sign-in"} />
      </Group>
      <TrustLink />
    </LoneFrame>
  );
}

const needsCode = (error: unknown): error is Problem =>
  error instanceof Problem && error.code === "second-factor-needed";

function SignInForm({ entered }: Pick<Props, "entered">) {
  const { say } = useWords();
  const { data: ways } = useApi("GET /api/v1/session/services");
  const takesCards = ways?.libraryCards && !location.pathname.startsWith("/admin");
  const [login, setLogin] = useState("");
  const [password, setPassword] = useState("");
  const signIn = useApiAction(
    "POST /api/v1/session",
    () => ({ body: { login, password, ownDevice: isOwnDevice() } }),
    {
      onSuccess: entered,
      onError: (signInError) => {
        if (!needsCode(signInError)) setPassword("");
      },
      refetch: false,
    },
  );
  if (needsCode(signIn.error))
    return (
      <CodeStep
        asked={signIn.error}
        send={(answer) =>
          callApi("POST /api/v1/session", { body: { login, password, ownDevice: isOwnDevice(), ...answer } })
        }
        entered={entered}
      />
    );
  return (
    <Form action={signIn}>
      <Title order={2} size="h3">
        {say("sign-in.title")}
      </Title>
      <TextField
        label={say(takesCards ? "sign-in.card-number" : "sign-in.login")}
        value={login}
        change={setLogin}
        autoComplete="username"
        isVerbatim
        size="md"
        required
        withAsterisk={false}
        autoFocus
      />
      <PasswordField
        label={say(takesCards ? "sign-in.card-pin" : "sign-in.password")}
        value={password}
        change={setPassword}
        autoComplete="current-password"
        size="md"
        required
        withAsterisk={false}
      />
      <OwnDeviceChoice />
      <FormFoot label={say("sign-in.enter")} size="md" row={false} />
      <Hint>{say(ways?.directoryPasswords ? "sign-in.usual-password" : "sign-in.hint")}</Hint>
      <SignInServiceButtons />
    </Form>
  );
}
