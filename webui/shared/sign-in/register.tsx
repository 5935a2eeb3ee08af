// Self-registration, if the settings allow it: users enter their email address, then the code that is mailed
// to them.
import { Anchor, Center, Group, Modal, Text } from "@mantine/core";
import { useState } from "react";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useApiAction } from "../actions.ts";
import { useFields } from "../forms/fields.ts";
import { Form, FormFoot, PasswordField, TextField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { newPasswordProps } from "../limits.ts";
import { useApi } from "../queries.ts";
import { isOwnDevice, OwnDeviceChoice } from "./own-device.tsx";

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

const fieldLook = { size: "md", required: true, withAsterisk: false } as const;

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
  const form = useFields({ name: "", email: "", login: "" });
  const details = form.values;
  const register = useApiAction(
    "POST /api/v1/registration",
    { body: details },
    { onSuccess: ({ token }) => sent({ token, ...details }), refetch: false },
  );

  return (
    <Form action={register}>
      <TextField
        label={say("register.name")}
        {...fieldLook}
        {...form.bind("name")}
        autoComplete="name"
        data-autofocus
      />
      <TextField
        type="email"
        label={say("register.email")}
        {...(domains.length > 0
          ? { description: say("register.domains", { domains: domains.join(", ") }) }
          : {})}
        {...fieldLook}
        {...form.bind("email")}
        autoComplete="email"
      />
      <TextField
        label={say("sign-in.login")}
        description={say("register.login.hint")}
        {...fieldLook}
        {...form.bind("login")}
        autoComplete="username"
        isVerbatim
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
  const form = useFields({ code: "", password: "" });
  const { code, password } = form.values;
  const confirm = useApiAction(
    "POST /api/v1/registration/confirmation",
    () => ({ body: { token: sent.token, code: code.trim(), password, ownDevice: isOwnDevice() } }),
    { onSuccess: entered, refetch: false },
  );
  return (
    <Form action={confirm}>
      <Text role="status" className="wraps">
        {say("register.sent", { email: sent.email })}
      </Text>
      <TextField
        label={say("register.code")}
        {...form.bind("code")}
        inputMode="numeric"
        autoComplete="one-time-code"
        {...fieldLook}
        data-autofocus
      />
      {/* Hidden login field, so that password managers save it with the password. */}
      <input type="text" name="username" autoComplete="username" value={sent.login} readOnly hidden />
      <PasswordField
        label={say("register.password")}
        description={say("register.password.hint")}
        {...form.bind("password")}
        {...newPasswordProps}
        {...fieldLook}
      />
      <OwnDeviceChoice />
      <FormFoot label={say("register.make")} size="md" row={false} />
      <Anchor component="button" type="button" onClick={back}>
        {say("register.back")}
      </Anchor>
    </Form>
  );
}
