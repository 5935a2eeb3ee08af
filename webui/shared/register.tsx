// Self-registration, if the settings allow it: users enter their email address, then the code that is mailed
// to them.
import { Anchor, Center, Group, Modal, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { useApiAction } from "./actions.ts";
import { Form, FormFoot, PasswordField, TextField } from "./form.tsx";
import { maxLengthOf, newPasswordProps } from "./limits.ts";
import { useApi } from "./queries.ts";
import { useWords } from "./words.tsx";

interface Props {
  readonly entered: (session: SessionView) => void;
}

export function Registration({ entered }: Props) {
  const { say } = useWords();
  const [opened, setOpened] = useState(false);
  const { data } = useApi("GET /api/v1/registration");
  if (!data?.open) return null;
  return (
    <Center>
      <Anchor component="button" onClick={() => setOpened(true)}>
        {say("register.open")}
      </Anchor>
      <Modal.Root opened={opened} onClose={() => setOpened(false)} centered size={420}>
        <Modal.Overlay />
        <Modal.Content bg="var(--quoin-card)">
          <Group justify="space-between" px="md" py="sm">
            <Modal.Title fw={650} fz="lg">
              {say("register.open")}
            </Modal.Title>
            <Modal.CloseButton aria-label={say("page.close")} />
          </Group>
          <Modal.Body>
            <RegistrationSteps domains={data.domains} entered={entered} />
          </Modal.Body>
        </Modal.Content>
      </Modal.Root>
    </Center>
  );
}

interface PendingAccount {
  readonly token: string;
  readonly email: string;
  readonly login: string;
}

function RegistrationSteps({ domains, entered }: Props & { readonly domains: readonly string[] }) {
  const [pending, setPending] = useState<PendingAccount>();
  return pending ? (
    <ConfirmationForm sent={pending} entered={entered} back={() => setPending(undefined)} />
  ) : (
    <DetailsForm domains={domains} sent={setPending} />
  );
}

function DetailsForm({
  domains,
  sent,
}: {
  readonly domains: readonly string[];
  readonly sent: (sent: PendingAccount) => void;
}) {
  const { say } = useWords();
  const [details, setDetails] = useState({ name: "", email: "", login: "" });
  const action = useApiAction(
    "POST /api/v1/registration",
    { body: details },
    { onSuccess: ({ token }) => sent({ token, ...details }), refetch: false },
  );
  const bindField = (key: keyof typeof details) => ({
    value: details[key],
    onChange: (event: { currentTarget: HTMLInputElement }) =>
      setDetails({ ...details, [key]: event.currentTarget.value }),
    size: "md" as const,
    required: true,
    withAsterisk: false,
  });
  return (
    <Form action={action}>
      <TextInput
        label={say("register.name")}
        {...bindField("name")}
        autoComplete="name"
        maxLength={maxLengthOf("POST /api/v1/registration", "name")}
        data-autofocus
      />
      <TextInput
        type="email"
        label={say("register.email")}
        {...(domains.length > 0
          ? { description: say("register.domains", { domains: domains.join(", ") }) }
          : {})}
        {...bindField("email")}
        autoComplete="email"
        maxLength={maxLengthOf("POST /api/v1/registration", "email")}
      />
      <TextInput
        label={say("sign-in.login")}
        description={say("register.login.hint")}
        {...bindField("login")}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        maxLength={maxLengthOf("POST /api/v1/registration", "login")}
      />
      <FormFoot label={say("register.send")} size="md" row={false} />
    </Form>
  );
}

function ConfirmationForm({
  sent,
  entered,
  back,
}: Props & { readonly sent: PendingAccount; readonly back: () => void }) {
  const { say } = useWords();
  const [code, setCode] = useState("");
  const [password, setPassword] = useState("");
  const action = useApiAction(
    "POST /api/v1/registration/confirmation",
    { body: { token: sent.token, code: code.trim(), password } },
    { onSuccess: entered, refetch: false },
  );
  return (
    <Form action={action}>
      <Text role="status" style={{ overflowWrap: "anywhere" }}>
        {say("register.sent", { email: sent.email })}
      </Text>
      <TextField
        label={say("register.code")}
        value={code}
        change={setCode}
        inputMode="numeric"
        autoComplete="one-time-code"
        size="md"
        maxLength={maxLengthOf("POST /api/v1/registration/confirmation", "code")}
        required
        withAsterisk={false}
        data-autofocus
      />
      {/* Hidden login field, so that password managers save it with the password. */}
      <input type="text" name="username" autoComplete="username" value={sent.login} readOnly hidden />
      <PasswordField
        label={say("register.password")}
        description={say("register.password.hint")}
        value={password}
        change={setPassword}
        size="md"
        {...newPasswordProps}
        required
        withAsterisk={false}
      />
      <FormFoot label={say("register.make")} size="md" row={false} />
      <Anchor component="button" type="button" onClick={back}>
        {say("register.back")}
      </Anchor>
    </Form>
  );
}
