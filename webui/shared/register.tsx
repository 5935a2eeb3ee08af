// Form by which people make their own account, where the settings allow it: first their address, then the code from the mail.
import { Anchor, Button, Center, Group, Modal, PasswordInput, Stack, Text, TextInput } from "@mantine/core";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { SessionView } from "../../daemon/features/sign-in/routes/session.ts";
import { ask } from "./api.ts";
import { ProblemNotice } from "./states.tsx";
import { useWords } from "./words.tsx";

interface Props {
  readonly entered: (session: SessionView) => void;
}

export function Register({ entered }: Props) {
  const { say } = useWords();
  const [opened, setOpened] = useState(false);
  const { data } = useQuery({ queryKey: ["registration"], queryFn: () => ask("GET /api/v1/registration") });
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
            <Steps domains={data.domains} entered={entered} />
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

function Steps({ domains, entered }: Props & { readonly domains: readonly string[] }) {
  const [sent, setSent] = useState<PendingAccount>();
  return sent ? (
    <Proof sent={sent} entered={entered} back={() => setSent(undefined)} />
  ) : (
    <Wish domains={domains} sent={setSent} />
  );
}

function Wish({
  domains,
  sent,
}: {
  readonly domains: readonly string[];
  readonly sent: (sent: PendingAccount) => void;
}) {
  const { say } = useWords();
  const [wish, setWish] = useState({ name: "", email: "", login: "" });
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => ask("POST /api/v1/registration", { body: wish }),
    onSuccess: ({ token }) => sent({ token, ...wish }),
  });
  const field = (key: keyof typeof wish) => ({
    value: wish[key],
    onChange: (event: { currentTarget: HTMLInputElement }) =>
      setWish({ ...wish, [key]: event.currentTarget.value }),
    size: "md" as const,
    required: true,
    withAsterisk: false,
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <TextInput
          label={say("register.name")}
          {...field("name")}
          autoComplete="name"
          maxLength={200}
          data-autofocus
        />
        <TextInput
          type="email"
          label={say("register.email")}
          {...(domains.length > 0
            ? { description: say("register.domains", { domains: domains.join(", ") }) }
            : {})}
          {...field("email")}
          autoComplete="email"
          maxLength={254}
        />
        <TextInput
          label={say("sign-in.login")}
          description={say("register.login.hint")}
          {...field("login")}
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          maxLength={64}
        />
        <ProblemNotice error={error} />
        <Button type="submit" size="md" loading={isPending}>
          {say("register.send")}
        </Button>
      </Stack>
    </form>
  );
}

function Proof({
  sent,
  entered,
  back,
}: Props & { readonly sent: PendingAccount; readonly back: () => void }) {
  const { say } = useWords();
  const [code, setCode] = useState("");
  const [password, setPassword] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () =>
      ask("POST /api/v1/registration/confirmation", {
        body: { token: sent.token, code: code.trim(), password },
      }),
    onSuccess: entered,
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <Text role="status" style={{ overflowWrap: "anywhere" }}>
          {say("register.sent", { email: sent.email })}
        </Text>
        <TextInput
          label={say("register.code")}
          value={code}
          onChange={(event) => setCode(event.currentTarget.value)}
          inputMode="numeric"
          autoComplete="one-time-code"
          size="md"
          maxLength={16}
          required
          withAsterisk={false}
          data-autofocus
        />
        {/* Password managers learn both together. */}
        <input type="text" name="username" autoComplete="username" value={sent.login} readOnly hidden />
        <PasswordInput
          label={say("register.password")}
          description={say("register.password.hint")}
          value={password}
          onChange={(event) => setPassword(event.currentTarget.value)}
          autoComplete="new-password"
          size="md"
          minLength={8}
          maxLength={256}
          required
          withAsterisk={false}
        />
        <ProblemNotice error={error} />
        <Button type="submit" size="md" loading={isPending}>
          {say("register.make")}
        </Button>
        <Anchor component="button" type="button" onClick={back}>
          {say("register.back")}
        </Anchor>
      </Stack>
    </form>
  );
}
