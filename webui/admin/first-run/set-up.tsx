// Creates the first administrator of a new box, using the setup code from the box's own console, then
// continues to the setup wizard. With a token instead, the box joins other boxes and needs neither.
import { Anchor, Group } from "@mantine/core";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useLocation } from "wouter";
import { callApi, setCsrfToken } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, PasswordField, TextField } from "#shared/forms/form.tsx";
import { HelpLink } from "#shared/help.tsx";
import { LanguageChoice } from "#shared/languages/language-choice.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Mark } from "#shared/layout/establishment-mark.tsx";
import { PageSpinner, UnreachableNotice } from "#shared/layout/states.tsx";
import { newPasswordProps } from "#shared/limits.ts";
import { apiQuery, refetchRoute } from "#shared/queries.ts";
import { sessionQuery } from "#shared/sign-in/session.tsx";
import { toFullLanguage, toUrlName } from "#words/index.ts";
import { pollUntil } from "../cluster-management/restart-wait.ts";
import { extractToken, TokenField } from "../cluster-management/token-field.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { NewRecoveryCode } from "../sign-in/recovery-code.tsx";
import { RecoveryKey } from "../updates/disk.tsx";
import classes from "./step.module.css";

/** Query for whether this box still needs its first administrator. */
export const setupQuery = apiQuery("GET /api/v1/setup", { staleTime: Number.POSITIVE_INFINITY });

/** Shows its children once the box has an administrator. */
export function SetupGate({ children }: { readonly children: ReactNode }) {
  const { data, isPending } = useQuery(setupQuery);
  if (isPending) return <PageSpinner />;
  if (!data) return <UnreachableNotice />;
  return data.open ? <FirstAdminStep box={data.name} /> : children;
}

/** What the first administrator writes down, one after the other. Only an appliance has a disk key. */
interface SecretsToNote {
  readonly code?: string | undefined;
  readonly diskKey?: string | undefined;
}

function FirstAdminStep({ box }: { readonly box: string }) {
  const { say } = useWords();
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [unnoted, setUnnoted] = useState<SecretsToNote>();
  const openWizard = (): void => {
    navigate("/admin/first-run", { replace: true });
    void refetchRoute(client, "GET /api/v1/setup");
  };
  const goOn = (left: SecretsToNote): void => (left.code || left.diskKey ? setUnnoted(left) : openWizard());
  const { code, diskKey } = unnoted ?? {};
  return (
    <main className={classes.alone}>
      <Group mb="xl" gap="sm">
        <Mark establishment={{}} size={32} />
        <Group ml="auto" gap="sm">
          <HelpLink place="first-run#code" />
          <LanguageChoice />
        </Group>
      </Group>
      {!unnoted && (
        <>
          <PageHead title={say("setup.title")} hint={say("setup.hint", { box })} />
          <FirstAdminForm done={goOn} />
        </>
      )}
      {code && (
        <>
          <PageHead title={say("recovery.title")} hint={say("recovery.hint")} />
          <NewRecoveryCode code={code} done={() => goOn({ diskKey })} />
        </>
      )}
      {!code && diskKey && (
        <>
          <PageHead title={say("disk.recovery")} hint={say("disk.recovery.hint")} />
          <RecoveryKey text={diskKey} done={openWizard} />
        </>
      )}
    </main>
  );
}

/** Reads the setup code from the URL fragment, where the QR code on the box's screen puts it. */
const readCodeFromUrl = (): string => /^#code=([\w-]+)$/.exec(location.hash)?.[1] ?? "";

const toLogin = (name: string): string => toUrlName(name.trim().replace(/\s+/g, ".")).toLowerCase();

async function joinCluster(code: string, pasted: string): Promise<void> {
  await callApi("POST /api/v1/setup/membership", { body: { code, token: extractToken(pasted) } });
  await pollUntil(async () => !(await callApi("GET /api/v1/setup")).open);
  location.assign("/admin/boxes?joined=1");
}

function FirstAdminForm({ done }: { readonly done: (secrets: SecretsToNote) => void }) {
  const { say, language, labelled } = useWords();
  const client = useQueryClient();
  const [token, setToken] = useState("");
  const [isJoining, setJoining] = useState(false);
  const join = useMutation({ mutationFn: () => joinCluster(form.values.code, token) });
  const form = useFields({ code: readCodeFromUrl(), name: "", login: "", password: "" });
  const setUp = useMutation({
    mutationFn: () =>
      callApi("POST /api/v1/setup", {
        body: { ...form.values, language: toFullLanguage(language), asksNetworks: true },
      }),
    onSuccess: async ({ recoveryCode: code, ...session }) => {
      setCsrfToken(session.csrf);
      client.setQueryData(sessionQuery.queryKey, session);
      // Ignore a failure to fetch the recovery key: the box's status page also shows the key until an
      // administrator confirms it.
      const disk = await callApi("GET /api/v1/box/disk").catch(() => undefined);
      done({ code, diskKey: disk?.recoveryKey });
    },
  });
  // The login follows the name until it is typed over.
  const changeName = (name: string): void =>
    form.setValues({
      name,
      ...(form.values.login === toLogin(form.values.name) && { login: toLogin(name) }),
    });
  const bindField = (field: keyof typeof form.values) => ({
    ...form.bind(field),
    required: true,
    withAsterisk: false,
  });
  return (
    <Form action={isJoining ? join : setUp}>
      <TextField
        label={say("setup.code")}
        description={say("setup.code.where")}
        placeholder="ABCDE-FGHJK"
        autoCapitalize="characters"
        spellCheck={false}
        {...bindField("code")}
      />
      {!isJoining && (
        <>
          <TextField
            label={say("setup.name")}
            autoComplete="name"
            {...bindField("name")}
            change={changeName}
          />
          <TextField
            label={say("sign-in.login")}
            autoComplete="username"
            isVerbatim
            {...bindField("login")}
          />
          <PasswordField label={say("setup.password")} {...newPasswordProps} {...bindField("password")} />
          <FormFoot label={say("setup.begin")} w="fit-content" row={false} />
        </>
      )}
      {isJoining ? (
        <>
          <TokenField
            {...labelled("setup.token")}
            value={token}
            change={setToken}
            required
            withAsterisk={false}
          />
          <FormFoot label={say("boxes.join.act")} cancel={() => setJoining(false)} />
        </>
      ) : (
        <Anchor component="button" type="button" size="sm" ta="left" mt="lg" onClick={() => setJoining(true)}>
          {say("first-run.join")}
        </Anchor>
      )}
    </Form>
  );
}
