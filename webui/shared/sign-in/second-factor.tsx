// The signed-in user's second factor: a code from an authenticator app or a passkey, given after the password.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useApiAction } from "../actions.ts";
import { CopyField } from "../forms/copy-field.tsx";
import { type Bound, Form, FormFoot, SubmitButton, TextField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { ProblemNotice } from "../layout/states.tsx";
import { maxLengthOf } from "../limits.ts";
import Code from "../qr-code.tsx";
import { refetchRoute, useApi } from "../queries.ts";
import { Passkeys } from "./passkeys.tsx";

/**
 * Sets up and manages the user's second factor. `done` is extra content, shown below the recovery codes once
 * the second factor is on.
 */
export function SecondFactor({ done }: { readonly done?: ReactNode }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { data } = useApi("GET /api/v1/me/second-factor");
  const [recovery, setRecovery] = useState<readonly string[]>();
  const {
    mutate: begin,
    data: newSecret,
    isPending,
    error,
    reset,
  } = useApiAction("POST /api/v1/me/second-factor", {}, { refetch: false });
  if (!data) return null;
  const showChange = (codes?: readonly string[]): void => {
    setRecovery(codes);
    reset();
    void refetchRoute(client, "GET /api/v1/me/second-factor");
    void refetchRoute(client, "GET /api/v1/me/passkeys");
  };
  if (recovery) return <RecoveryCodes codes={recovery}>{done}</RecoveryCodes>;
  if (newSecret) return <AuthenticatorSetup {...newSecret} isOn={data.app} done={showChange} />;
  return (
    <Stack gap="xs">
      <Group justify="space-between" wrap="nowrap">
        <Text size="sm">{data.on ? say("factor.on", { n: data.recovery }) : say("factor.off")}</Text>
        <Button variant="default" flex="none" loading={isPending} onClick={() => begin()}>
          {say(data.app ? "factor.anew" : data.on ? "factor.app" : "factor.begin")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
      {data.app && !data.needed && <DisableForm />}
      <Passkeys keepsLast={data.needed && !data.app} changed={showChange} />
    </Stack>
  );
}

interface AuthenticatorSetupProps {
  readonly secret: string;
  readonly address: string;
  /** An app is already set up, so replacing it requires a code from the old app. */
  readonly isOn: boolean;
  readonly done: (recovery: readonly string[]) => void;
}

function AuthenticatorSetup({ secret, address, isOn, done }: AuthenticatorSetupProps) {
  const { say } = useWords();
  const [code, setCode] = useState("");
  const [oldCode, setOldCode] = useState("");
  const save = useApiAction(
    "PUT /api/v1/me/second-factor",
    { body: { secret, code, ...(isOn ? { before: oldCode } : {}) } },
    { onSuccess: ({ recovery }) => done(recovery), onError: () => setCode(""), refetch: false },
  );
  return (
    <Form data-no-draft action={save} gap="sm">
      <Text>{say("factor.scan")}</Text>
      <div style={{ maxWidth: 220, background: "white", borderRadius: 8 }}>
        <Code text={address} label={say("factor.picture")} className={undefined} />
      </div>
      <CopyField label={say("factor.typed")} value={secret} />
      {isOn && <CodeInput label={say("factor.before")} value={oldCode} change={setOldCode} />}
      <CodeInput label={say("factor.code")} value={code} change={setCode} />
      <FormFoot label={say("factor.confirm")} />
    </Form>
  );
}

const CodeInput = (props: Bound<string> & { readonly label: string }) => (
  <TextField
    {...props}
    autoComplete="one-time-code"
    isVerbatim
    maxLength={maxLengthOf("PUT /api/v1/me/second-factor", "code")}
    required
    withAsterisk={false}
  />
);

function RecoveryCodes({
  codes,
  children,
}: {
  readonly codes: readonly string[];
  readonly children: ReactNode;
}) {
  const { say } = useWords();
  return (
    <Alert color="teal" icon={<IconKey aria-hidden />} title={say("factor.recovery")} role="status">
      <Stack gap="sm">
        <Text size="sm">{say("factor.recovery.hint")}</Text>
        <Text component="pre" m={0} fw={550} className="figures" style={{ whiteSpace: "pre-wrap" }}>
          {codes.join("\n")}
        </Text>
        {children}
      </Stack>
    </Alert>
  );
}

/** Form that turns the second factor off. It requires a valid code. */
function DisableForm() {
  const { say } = useWords();
  const [code, setCode] = useState("");
  const disable = useApiAction(
    "POST /api/v1/me/second-factor/remove",
    { body: { code } },
    { onError: () => setCode(""), refetch: "awaited" },
  );
  return (
    <Form data-no-draft action={disable} gap={0}>
      <Group align="flex-end">
        <CodeInput label={say("factor.code")} value={code} change={setCode} />
        <SubmitButton variant="default" c="var(--quoin-danger)">
          {say("factor.end")}
        </SubmitButton>
      </Group>
      <ProblemNotice error={disable.error} />
    </Form>
  );
}
