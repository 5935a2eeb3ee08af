// Setup wizard step that connects the box to Microsoft, Google or a mail server, and tries it.
import { Button, Group, SimpleGrid, Skeleton, Stack, Text } from "@mantine/core";
import { useForm } from "@mantine/form";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useAction } from "../../../shared/actions.ts";
import { callApi } from "../../../shared/api.ts";
import { ProblemNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { OAuthForm } from "../../notifications/mail-oauth-form.tsx";
import { MailTrial } from "../../notifications/mail-trial.tsx";
import { mailQuery } from "../../notifications/queries.ts";
import { Aside } from "../../parts/drawer.tsx";
import { settingsQuery } from "../queries.ts";
import { SettingField } from "../setting-field.tsx";
import { StepPart, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

const formId = "mail-server";
const serverFields = ["server", "sender", "port", "encryption", "user", "password"] as const;
const providers = ["microsoft", "google"] as const;

/** A field that was not edited is undefined, and one that goes back to its default is null. */
type Values = Partial<Record<(typeof serverFields)[number], string | null | undefined>>;

export function MailStep({ isDone, next, back }: StepProps) {
  const { say, language } = useWords();
  const { data: mail } = useQuery(mailQuery(language));
  const { data: settings, error: loadError } = useQuery(settingsQuery(language));
  const [provider, setProvider] = useState<(typeof providers)[number]>();
  const form = useForm<Values>({
    initialValues: Object.fromEntries(serverFields.map((field) => [field, undefined])),
  });
  const edited = Object.entries(form.values).flatMap(([field, value]) =>
    value === undefined ? [] : [[`mail.${field}`, value] as const],
  );
  const { mutate, error, isPending } = useAction(
    () => callApi("PATCH /api/v1/settings", { body: { values: Object.fromEntries(edited) } }),
    () => form.reset(),
  );
  const isSaved = isDone && edited.length === 0;
  return (
    <WizardStep
      title={say("first-run.mail")}
      hint={say("first-run.mail.hint")}
      back={back}
      skip={isSaved ? undefined : next}
      actions={
        isSaved ? (
          <Button key="next" onClick={next}>
            {say("first-run.next")}
          </Button>
        ) : (
          <Button key="save" type="submit" form={formId} loading={isPending} disabled={edited.length === 0}>
            {say("first-run.mail.save")}
          </Button>
        )
      }
    >
      <Stack gap="lg" maw={820}>
        <ProblemNotice error={error ?? loadError} />
        {isSaved && (
          <StepPart title={say("first-run.mail.try")}>
            <MailTrial server={1} />
          </StepPart>
        )}
        <StepPart title={say("mail.oauth.title")}>
          {mail?.oauth && <Text>{mail.oauth.sender}</Text>}
          <Group gap="xs">
            {providers.map((each) => (
              <Button key={each} variant="default" onClick={() => setProvider(each)}>
                {say(`mail.oauth.connect.${each}`)}
              </Button>
            ))}
          </Group>
        </StepPart>
        <StepPart title={say("first-run.mail.server")}>
          {!settings && !loadError && <Skeleton h={240} />}
          <form id={formId} onSubmit={form.onSubmit(() => mutate())}>
            <SimpleGrid cols={{ base: 1, sm: 2 }} verticalSpacing={0}>
              {serverFields.map((field) => {
                const setting = settings?.settings.find(({ name }) => name === `mail.${field}`);
                return (
                  setting && (
                    <SettingField
                      key={field}
                      setting={setting}
                      typed={form.values[field]}
                      error={undefined}
                      type={(value) => form.setFieldValue(field, value)}
                    />
                  )
                );
              })}
            </SimpleGrid>
          </form>
        </StepPart>
      </Stack>
      <Aside
        title={provider ? say(`mail.oauth.connect.${provider}`) : ""}
        opened={provider !== undefined}
        close={() => setProvider(undefined)}
        size={680}
      >
        {provider && (
          <OAuthForm provider={provider} saved={mail?.oauth} done={() => setProvider(undefined)} />
        )}
      </Aside>
    </WizardStep>
  );
}
