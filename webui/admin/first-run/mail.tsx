// Setup wizard step that connects the box to Microsoft, Google or a mail server, and tries it.
import { Alert, Anchor, Button, Stack, Text } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { MailDrawers, MailOffer } from "../notifications/mail.tsx";
import { MailTrial } from "../notifications/mail-trial.tsx";
import { mailQuery } from "../notifications/queries.ts";
import { useAside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

/**
 * Saves the address on the administrator's account if it has none, since alerts go only to those who have
 * one.
 */
async function keepAddress(email: string): Promise<void> {
  if (!(await callApi("GET /api/v1/me")).email) await callApi("PATCH /api/v1/me", { body: { email } });
}

export function MailStep({ isDone, next, back }: StepProps) {
  const { say } = useWords();
  const aside = useAside();
  const { data: mail, error } = useQuery(mailQuery);
  const [server] = mail?.servers ?? [];
  const [isChanging, setChanging] = useState(false);
  return (
    <WizardStep
      title={say("first-run.mail")}
      hint={say("first-run.mail.hint")}
      back={back}
      skip={isDone ? undefined : next}
      actions={isDone && <Button onClick={next}>{say("first-run.next")}</Button>}
    >
      <Stack maw={820}>
        <ProblemNotice error={error} />
        {server && (
          <>
            <Alert color="green" icon={<IconCircleCheck aria-hidden />}>
              {say("first-run.mail.saved", { server: server.server })}
            </Alert>
            <Section isBare title={say("first-run.mail.try")}>
              <Text c="dimmed">{say("first-run.mail.try.hint")}</Text>
              <MailTrial server={server.number} onSent={keepAddress} />
            </Section>
          </>
        )}
        {server && !isChanging ? (
          <Anchor component="button" type="button" size="sm" ta="left" onClick={() => setChanging(true)}>
            {say("first-run.mail.change")}
          </Anchor>
        ) : (
          <MailOffer connect={aside.show} />
        )}
      </Stack>
      <MailDrawers mail={mail} />
    </WizardStep>
  );
}
