// Form that connects mail to Microsoft 365 or Google. Each step says where to click there, above the fields that
// it fills.
import { Group, List, Stack, Text } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type {
  MailTrialResult,
  OAuthSetup,
  OAuthSetupView,
} from "#features/notifications/routes/mail-oauth.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import { buildExchangeCommands, googleMailScope } from "#words/problems/mail-oauth.ts";
import { GoogleDelegation, GoogleKey, MicrosoftSecret } from "../parts/settings/cloud-secrets.tsx";

type Field = Exclude<keyof OAuthSetup, "provider">;
type Draft = Readonly<Record<Field, string>>;

interface FieldsProps {
  readonly form: Fields<Draft>;
  readonly hasSecret: boolean;
}

interface Props {
  readonly provider: OAuthSetup["provider"];
  readonly saved: OAuthSetupView | undefined;
  readonly done: () => void;
}

export function OAuthForm({ provider, saved, done }: Props) {
  const { say, labelled } = useWords();
  const {
    hasSecret = false,
    provider: _,
    trustsSenders: __,
    ...kept
  } = saved?.provider === provider ? saved : {};
  const empty: Draft = { tenant: "", clientId: "", secret: "", secretEndsOn: "", sender: "", mailbox: "" };
  const form = useFields<Draft>(
    { ...empty, ...kept },
    {
      onValuesChange: (): void => {
        trial.reset();
        save.reset();
      },
    },
  );
  const draft = form.values;
  const filled = Object.entries(draft).flatMap(([field, text]) =>
    text.trim() ? [[field, text.trim()]] : [],
  );
  const body: OAuthSetup = { provider, ...Object.fromEntries(filled) };
  const trial = useApiAction("POST /api/v1/mail/oauth/trial", { body }, { refetch: false });
  const save = useApiAction("PUT /api/v1/mail/oauth", { body }, done);
  const props = { form, hasSecret };
  const { sending, reading } = trial.data ?? {};
  return (
    <Form record={provider} action={save}>
      <List
        type="ordered"
        spacing="lg"
        styles={{ itemWrapper: { display: "block" }, itemLabel: { display: "block" } }}
      >
        <Step text={say(`mail.steps.mailboxes.${provider}`)}>
          {(["sender", "mailbox"] as const).map((field) => (
            <TextField
              key={field}
              type="email"
              {...labelled(`mail.oauth.${field}`)}
              {...form.bind(field)}
              isVerbatim
            />
          ))}
        </Step>
        {provider === "microsoft" ? <MicrosoftSteps {...props} /> : <GoogleSteps {...props} />}
      </List>
      {sending && <Result title={say("mail.sending")} result={sending} />}
      {reading && <Result title={say("mail.reading")} result={reading} />}
      {(sending?.works === false || reading?.works === false) && <Hint>{say("mail.oauth.delay")}</Hint>}
      <FormFoot label={say("page.save")} otherError={trial.error}>
        <ActionButton action={trial}>{say("mail.oauth.try")}</ActionButton>
      </FormFoot>
    </Form>
  );
}

const Step = ({ text, children }: { readonly text: string; readonly children?: ReactNode }) => (
  <List.Item>
    <Stack gap="xs">
      <Text>{text}</Text>
      {children}
    </Stack>
  </List.Item>
);

function Result({ title, result }: { readonly title: string; readonly result: MailTrialResult }) {
  const { say } = useWords();
  return (
    <Stack gap={4} role="status" aria-label={title}>
      <Group gap="xs">
        <Text fw={550}>{title}</Text>
        <StatusBadge tone={result.works ? "ready" : "needs"}>
          {say(result.works ? "mail.state.works" : "mail.server.failing")}
        </StatusBadge>
      </Group>
      <Text className="wraps">{result.sentence}</Text>
    </Stack>
  );
}

function MicrosoftSteps({ form, hasSecret }: FieldsProps) {
  const { say } = useWords();
  const [objectId, setObjectId] = useState("");
  return (
    <>
      <Step text={say("mail.steps.microsoft.register")}>
        <TextField label={say("source.cloud.client")} {...form.bind("clientId")} isVerbatim />
        <TextField label={say("source.cloud.tenant")} {...form.bind("tenant")} isVerbatim />
      </Step>
      <Step text={say("mail.steps.microsoft.permissions")} />
      <Step text={say("mail.steps.microsoft.secret")}>
        <MicrosoftSecret {...form.bind("secret")} isSaved={hasSecret} endsOn={form.bind("secretEndsOn")} />
      </Step>
      <Step text={say("mail.steps.microsoft.object")}>
        <TextField label={say("mail.oauth.object")} value={objectId} change={setObjectId} isVerbatim />
        {objectId.trim() !== "" && (
          <CopyField
            long
            label={say("mail.oauth.commands")}
            value={buildExchangeCommands({ ...form.values, objectId })}
          />
        )}
      </Step>
    </>
  );
}

function GoogleSteps({ form, hasSecret }: FieldsProps) {
  const { say } = useWords();
  return (
    <>
      <Step text={say("mail.steps.google.account")} />
      <Step text={say("mail.steps.google.key")}>
        <GoogleKey change={form.set("secret")} isSaved={hasSecret} />
      </Step>
      <Step text={say("mail.steps.google.delegation")}>
        <GoogleDelegation secret={form.values.secret} scopes={googleMailScope} />
        <Text size="sm">{say("mail.steps.google.reach")}</Text>
      </Step>
    </>
  );
}
