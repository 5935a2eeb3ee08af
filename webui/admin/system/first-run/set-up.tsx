// Creates the first administrator of a new box, using the setup code from the box's own console, then
// continues to the setup wizard.
import { PasswordInput, Stack, TextInput } from "@mantine/core";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useLocation } from "wouter";
import { callApi, setCsrfToken } from "../../../shared/api.ts";
import { PageSpinner, ProblemNotice, UnreachableNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { RecoveryKey } from "../disk.tsx";
import { StepButtons, WizardStep } from "./step.tsx";

const setupKey = ["setup"];

/** Query for whether this box still needs its first administrator. */
export const setupQuery = {
  queryKey: setupKey,
  queryFn: () => callApi("GET /api/v1/setup"),
  staleTime: Number.POSITIVE_INFINITY,
};

/** Shows its children once the box has an administrator. */
export function SetupGate({ children }: { readonly children: ReactNode }) {
  const { data, isPending, refetch } = useQuery(setupQuery);
  if (isPending) return <PageSpinner />;
  if (!data) return <UnreachableNotice again={() => void refetch()} />;
  return data.open ? <FirstAdminStep box={data.name} /> : children;
}

function FirstAdminStep({ box }: { readonly box: string }) {
  const { say } = useWords();
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [recoveryKey, setRecoveryKey] = useState<string>();
  const openWizard = (): void => {
    navigate("/admin/first-run", { replace: true });
    void client.invalidateQueries({ queryKey: setupKey });
  };
  if (recoveryKey !== undefined)
    return (
      <WizardStep title={say("disk.recovery")} hint={say("disk.recovery.hint")} step={1}>
        <RecoveryKey text={recoveryKey} done={openWizard} />
      </WizardStep>
    );
  return (
    <WizardStep title={say("setup.title", { box })} hint={say("setup.hint")} step={1}>
      <FirstAdminForm done={(diskKey) => (diskKey === undefined ? openWizard() : setRecoveryKey(diskKey))} />
    </WizardStep>
  );
}

/** Reads the setup code from the URL fragment, where the QR code on the box's screen puts it. */
const readCodeFromUrl = (): string => /^#code=([\w-]+)$/.exec(location.hash)?.[1] ?? "";

/** Form for the first administrator. `done` receives the disk's recovery key if the box is an appliance. */
function FirstAdminForm({ done }: { readonly done: (recoveryKey: string | undefined) => void }) {
  const { say, language } = useWords();
  const client = useQueryClient();
  const [code, setCode] = useState(readCodeFromUrl);
  const [name, setName] = useState("");
  const [login, setLogin] = useState("");
  const [password, setPassword] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => callApi("POST /api/v1/setup", { body: { code, name, login, password, language } }),
    onSuccess: async (session) => {
      setCsrfToken(session.csrf);
      client.setQueryData(["session"], session);
      // Ignore a failure to fetch the recovery key: the box's status page also shows the key until an
      // administrator confirms it.
      done(
        await callApi("GET /api/v1/box/disk").then(
          ({ recoveryKey }) => recoveryKey,
          () => undefined,
        ),
      );
    },
  });
  const bindField = (value: string, set: (value: string) => void) => ({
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
          {...bindField(code, setCode)}
        />
        <TextInput label={say("setup.name")} autoComplete="name" {...bindField(name, setName)} />
        <TextInput
          label={say("sign-in.login")}
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          {...bindField(login, setLogin)}
        />
        <PasswordInput
          label={say("setup.password")}
          autoComplete="new-password"
          minLength={8}
          {...bindField(password, setPassword)}
        />
        <ProblemNotice error={error} />
        <StepButtons act={say("setup.begin")} loading={isPending} />
      </Stack>
    </form>
  );
}
