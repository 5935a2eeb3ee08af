// Setup wizard step that connects the box to Microsoft, Google or a mail server, and tries it.
import { Button, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ProblemNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { MailDrawers, MailOffer } from "../../notifications/mail.tsx";
import { MailTrial } from "../../notifications/mail-trial.tsx";
import { mailQuery } from "../../notifications/queries.ts";
import { useAside } from "../../parts/drawer.tsx";
import { Section } from "../../parts/section.tsx";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function MailStep({ isDone, next, back }: StepProps) {
  const { say, language } = useWords();
  const aside = useAside();
  const { data: mail, error } = useQuery(mailQuery(language));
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
        {mail?.servers.slice(0, 1).map(({ number, server }) => (
          <Section key={number} isBare title={say("first-run.mail.try")}>
            <Text>{server}</Text>
            <MailTrial server={number} />
          </Section>
        ))}
        <MailOffer connect={aside.show} />
      </Stack>
      <MailDrawers mail={mail} />
    </WizardStep>
  );
}
