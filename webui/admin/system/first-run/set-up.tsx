// Page of a box without an administrator: the code from its console makes one, who goes on with the first run.
import { PasswordInput, Stack, TextInput } from "@mantine/core";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useLocation } from "wouter";
import { ask, keepWord } from "../../../shared/api.ts";
import { Lost, Opening, ProblemNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { RecoveryKey } from "../disk.tsx";
import { Acts, Step } from "./step.tsx";

const key = ["setup"];

/** Question whether this box has an administrator. */
export const setupAsked = {
  queryKey: key,
  queryFn: () => ask("GET /api/v1/setup"),
  staleTime: Number.POSITIVE_INFINITY,
};

/** Shows its children once the box has an administrator. */
export function SetUp({ children }: { readonly children: ReactNode }) {
  const { data, isPending, refetch } = useQuery(setupAsked);
  if (isPending) return <Opening />;
  if (!data) return <Lost again={() => void refetch()} />;
  return data.open ? <First box={data.name} /> : children;
}

function First({ box }: { readonly box: string }) {
  const { say } = useWords();
  const client = useQueryClient();
  const [, go] = useLocation();
  const [recoveryKey, setRecoveryKey] = useState<string>();
  const goOn = (): void => {
    go("/admin/first-run", { replace: true });
    void client.invalidateQueries({ queryKey: key });
  };
  if (recoveryKey !== undefined)
    return (
      <Step title={say("disk.recovery")} hint={say("disk.recovery.hint")} step={1}>
        <RecoveryKey text={recoveryKey} done={goOn} />
      </Step>
    );
  return (
    <Step title={say("setup.title", { box })} hint={say("setup.hint")} step={1}>
      <Form done={(found) => (found === undefined ? goOn() : setRecoveryKey(found))} />
    </Step>
  );
}

/** Reads the code in the address that the QR code on the box's screen holds. */
const codeInLink = (): string => /^#code=([\w-]+)$/.exec(location.hash)?.[1] ?? "";

/** `done` is given the recovery key of an appliance's disk. */
function Form({ done }: { readonly done: (recoveryKey: string | undefined) => void }) {
  const { say, language } = useWords();
  const client = useQueryClient();
  const [code, setCode] = useState(codeInLink);
  const [name, setName] = useState("");
  const [login, setLogin] = useState("");
  const [password, setPassword] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => ask("POST /api/v1/setup", { body: { code, name, login, password, language } }),
    onSuccess: async (session) => {
      keepWord(session.csrf);
      client.setQueryData(["session"], session);
      // Box status shows the key, too, until it is written down.
      done(
        await ask("GET /api/v1/box/disk").then(
          ({ recoveryKey }) => recoveryKey,
          () => undefined,
        ),
      );
    },
  });
  const field = (value: string, set: (value: string) => void) => ({
    value,
    onChange: (event: { readonly currentTarget: { readonly value: string } }) =>
      set(event.currentTarget.value),
    size: "md",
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
          label={say("setup.code")}
          description={say("setup.code.where")}
          placeholder="ABCDE-FGHJK"
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          {...field(code, setCode)}
        />
        <TextInput label={say("setup.name")} autoComplete="name" {...field(name, setName)} />
        <TextInput
          label={say("sign-in.login")}
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          {...field(login, setLogin)}
        />
        <PasswordInput
          label={say("setup.password")}
          autoComplete="new-password"
          minLength={8}
          {...field(password, setPassword)}
        />
        <ProblemNotice error={error} />
        <Acts act={say("setup.begin")} loading={isPending} />
      </Stack>
    </form>
  );
}
