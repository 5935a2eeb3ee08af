// Second factor of the signed-in user: a code of their authenticator app after the password.
import { Alert, Button, Group, Stack, Text, TextInput } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { ask } from "./api.ts";
import Code from "./code.tsx";
import { Copied } from "./copied.tsx";
import { withProof } from "./proof.ts";
import { ProblemNotice } from "./states.tsx";
import { useWords } from "./words.tsx";

const key = ["me", "second-factor"];

/** Sets up and manages the user's second factor. `done`: shown once the factor is on, below the recovery codes. */
export function SecondFactor({ done }: { readonly done?: ReactNode }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { data } = useQuery({ queryKey: key, queryFn: () => ask("GET /api/v1/me/second-factor") });
  const [recovery, setRecovery] = useState<readonly string[]>();
  const {
    mutate: begin,
    data: drawn,
    isPending,
    error,
    reset,
  } = useMutation({
    mutationFn: () => withProof(() => ask("POST /api/v1/me/second-factor", { body: {} } as never)),
  });
  if (!data) return null;
  const set = (codes: readonly string[]): void => {
    setRecovery(codes);
    reset();
    void client.invalidateQueries({ queryKey: key });
  };
  if (recovery) return <Recovery codes={recovery}>{done}</Recovery>;
  if (drawn) return <NewApp {...drawn} isOn={data.on} done={set} />;
  return (
    <Stack gap="xs">
      <Group justify="space-between" wrap="nowrap">
        <Text size="sm">{data.on ? say("factor.on", { n: data.recovery }) : say("factor.off")}</Text>
        <Button variant="default" flex="none" loading={isPending} onClick={() => begin()}>
          {say(data.on ? "factor.anew" : "factor.begin")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
      {data.on && !data.needed && <End />}
    </Stack>
  );
}

interface NewAppProps {
  readonly secret: string;
  readonly address: string;
  /** Another app is in use until then. */
  readonly isOn: boolean;
  readonly done: (recovery: readonly string[]) => void;
}

function NewApp({ secret, address, isOn, done }: NewAppProps) {
  const { say } = useWords();
  const [code, setCode] = useState("");
  const [before, setBefore] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () =>
      ask("PUT /api/v1/me/second-factor", { body: { secret, code, ...(isOn ? { before } : {}) } }),
    onSuccess: ({ recovery }) => done(recovery),
    onError: () => setCode(""),
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack gap="sm">
        <Text>{say("factor.scan")}</Text>
        <div style={{ maxWidth: 220, background: "white", borderRadius: 8 }}>
          <Code text={address} label={say("factor.picture")} className={undefined} />
        </div>
        <Copied label={say("factor.typed")} value={secret} />
        {isOn && <CodeInput label={say("factor.before")} value={before} change={setBefore} />}
        <CodeInput label={say("factor.code")} value={code} change={setCode} />
        <ProblemNotice error={error} />
        <Group>
          <Button type="submit" loading={isPending}>
            {say("factor.confirm")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

interface CodeInputProps {
  readonly label: string;
  readonly value: string;
  readonly change: (value: string) => void;
}

const CodeInput = ({ label, value, change }: CodeInputProps) => (
  <TextInput
    label={label}
    value={value}
    onChange={(event) => change(event.currentTarget.value)}
    autoComplete="one-time-code"
    autoCapitalize="none"
    spellCheck={false}
    maxLength={40}
    required
    withAsterisk={false}
  />
);

function Recovery({ codes, children }: { readonly codes: readonly string[]; readonly children: ReactNode }) {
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

/** Switches the factor off, with one of its codes. */
function End() {
  const { say } = useWords();
  const client = useQueryClient();
  const [code, setCode] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => ask("POST /api/v1/me/second-factor/remove", { body: { code } }),
    onSuccess: () => client.invalidateQueries({ queryKey: key }),
    onError: () => setCode(""),
  });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Group align="flex-end">
        <CodeInput label={say("factor.code")} value={code} change={setCode} />
        <Button type="submit" variant="default" c="var(--quoin-danger)" loading={isPending}>
          {say("factor.end")}
        </Button>
      </Group>
      <ProblemNotice error={error} />
    </form>
  );
}
