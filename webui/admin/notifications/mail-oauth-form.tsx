// Form that connects mail to Microsoft 365 or Google. Each step says where to click there, above the fields that
// it fills.
import { Anchor, Button, FileButton, Group, List, SimpleGrid, Stack, Text, TextInput } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { type ChangeEvent, type ReactNode, useState } from "react";
import type {
  MailTrialResult,
  OAuthSetup,
  OAuthSetupView,
} from "../../../daemon/features/notifications/routes/mail-oauth.ts";
import { buildExchangeCommands, googleMailScope } from "../../../daemon/words/mail-oauth.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { CopyField } from "../../shared/copy-field.tsx";
import { useFields } from "../../shared/fields.ts";
import { Form, PasswordField, SubmitButton, TextField } from "../../shared/form.tsx";
import { Hint, ProblemNotice, StatusBadge } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

type Field = Exclude<keyof OAuthSetup, "provider">;
type Draft = Readonly<Record<Field, string>>;

interface FieldsProps {
  readonly draft: Draft;
  readonly change: (changed: Partial<Draft>) => void;
  readonly hasSecret: boolean;
}

interface Props {
  readonly provider: OAuthSetup["provider"];
  readonly saved: OAuthSetupView | undefined;
  readonly done: () => void;
}

export function OAuthForm({ provider, saved, done }: Props) {
  const { say } = useWords();
  const {
    hasSecret = false,
    provider: _,
    trustsSenders: __,
    ...kept
  } = saved?.provider === provider ? saved : {};
  const empty: Draft = { tenant: "", clientId: "", secret: "", secretEndsOn: "", sender: "", mailbox: "" };
  const form = useFields<Draft>({ ...empty, ...kept });
  const draft = form.values;
  const filled = Object.entries(draft).flatMap(([field, text]) =>
    text.trim() ? [[field, text.trim()]] : [],
  );
  const body: OAuthSetup = { provider, ...Object.fromEntries(filled) };
  const trial = useApiAction("POST /api/v1/mail/oauth/trial", { body }, { refetch: false });
  const save = useApiAction("PUT /api/v1/mail/oauth", { body }, done);
  const change = (changed: Partial<Draft>): void => {
    trial.reset();
    save.reset();
    form.setValues(changed);
  };
  const props = { draft, change, hasSecret };
  const { sending, reading } = trial.data ?? {};
  return (
    <Form action={save}>
      <List
        type="ordered"
        spacing="lg"
        styles={{ itemWrapper: { display: "block" }, itemLabel: { display: "block" } }}
      >
        <Step text={say(`mail.steps.mailboxes.${provider}`)}>
          {(["sender", "mailbox"] as const).map((field) => (
            <TextInput
              key={field}
              type="email"
              label={say(`mail.oauth.${field}`)}
              description={say(`mail.oauth.${field}.hint`)}
              {...bind(props, field)}
            />
          ))}
        </Step>
        {provider === "microsoft" ? <MicrosoftSteps {...props} /> : <GoogleSteps {...props} />}
      </List>
      {sending && <Result title={say("mail.sending")} result={sending} />}
      {reading && <Result title={say("mail.reading")} result={reading} />}
      {(sending?.works === false || reading?.works === false) && <Hint>{say("mail.oauth.delay")}</Hint>}
      <ProblemNotice error={save.error ?? trial.error} />
      <Group gap="xs">
        <ActionButton action={trial}>{say("mail.oauth.try")}</ActionButton>
        <SubmitButton>{say("page.save")}</SubmitButton>
      </Group>
    </Form>
  );
}

const bind = ({ draft, change }: FieldsProps, field: Field) => ({
  value: draft[field],
  onChange: (event: ChangeEvent<HTMLInputElement>) => change({ [field]: event.currentTarget.value }),
  autoComplete: "off",
  autoCapitalize: "none",
  spellCheck: false,
});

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
      <Text style={{ overflowWrap: "anywhere" }}>{result.sentence}</Text>
    </Stack>
  );
}

function MicrosoftSteps(props: FieldsProps) {
  const { say } = useWords();
  const { draft, change, hasSecret } = props;
  const form = useFields({ objectId: "" });
  const { objectId } = form.values;
  // The saved end date belongs to the saved secret.
  const setSecret = (secret: string): void =>
    change({ secret, ...(hasSecret && draft.secret === "" && { secretEndsOn: "" }) });
  return (
    <>
      <Step text={say("mail.steps.microsoft.register")}>
        <TextInput label={say("source.cloud.client")} {...bind(props, "clientId")} />
        <TextInput label={say("source.cloud.tenant")} {...bind(props, "tenant")} />
      </Step>
      <Step text={say("mail.steps.microsoft.permissions")} />
      <Step text={say("mail.steps.microsoft.secret")}>
        <SimpleGrid cols={{ base: 1, xs: 2 }}>
          <PasswordField
            label={say("source.cloud.secret")}
            placeholder={hasSecret ? say("source.password.kept") : ""}
            value={draft.secret}
            change={setSecret}
            autoComplete="new-password"
          />
          <TextInput
            type="date"
            label={say("source.cloud.secret-ends")}
            description={say("source.cloud.secret-ends.hint")}
            inputWrapperOrder={["label", "input", "description"]}
            {...bind(props, "secretEndsOn")}
          />
        </SimpleGrid>
        <FileButton onChange={(file) => void file?.text().then(setSecret)} accept=".pem,.txt">
          {(button) => (
            <Anchor {...button} component="button" type="button" size="sm" ta="left">
              {say("source.cloud.certificate")}
            </Anchor>
          )}
        </FileButton>
      </Step>
      <Step text={say("mail.steps.microsoft.object")}>
        <TextField
          label={say("mail.oauth.object")}
          {...form.bind("objectId")}
          autoComplete="off"
          spellCheck={false}
        />
        {objectId.trim() !== "" && (
          <CopyField
            long
            label={say("mail.oauth.commands")}
            value={buildExchangeCommands({ ...draft, objectId })}
          />
        )}
      </Step>
    </>
  );
}

function GoogleSteps({ draft, change, hasSecret }: FieldsProps) {
  const { say } = useWords();
  const [fileName, setFileName] = useState(hasSecret ? say("source.cloud.key.kept") : "");
  const clientId = /"client_id"\s*:\s*"(\d+)"/.exec(draft.secret)?.[1];
  const choose = async (file: File): Promise<void> => {
    change({ secret: await file.text() });
    setFileName(file.name);
  };
  return (
    <>
      <Step text={say("mail.steps.google.account")} />
      <Step text={say("mail.steps.google.key")}>
        <Group>
          <FileButton onChange={(file) => void (file && choose(file))} accept=".json,application/json">
            {(button) => (
              <Button {...button} variant="default" leftSection={<IconKey size={18} aria-hidden />}>
                {say("source.cloud.key")}
              </Button>
            )}
          </FileButton>
          <Hint style={{ overflowWrap: "anywhere" }}>{fileName}</Hint>
        </Group>
      </Step>
      <Step text={say("mail.steps.google.delegation")}>
        {clientId && <CopyField label={say("source.cloud.google-client")} value={clientId} />}
        <CopyField label={say("source.cloud.scopes")} value={googleMailScope} />
        <Text size="sm">{say("mail.steps.google.reach")}</Text>
      </Step>
    </>
  );
}
