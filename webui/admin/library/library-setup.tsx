// The setup wizard's form that connects a library system. Saving tests it, with a card if one was typed.
import { Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import type { Slots } from "../parts/frame/slots.tsx";
import { settingsQuery } from "../parts/queries.ts";
import { SettingsForm } from "../parts/settings/settings-form.tsx";
import { CardFields, noCard, TrialResult, testLibrary } from "./library-trial.tsx";

const names = ["url", "institution", "user", "password"].map((name) => `library.${name}`);
/** Few systems need these, so they wait until a test has failed. */
const rareNames = ["location", "certificate", "cardAlone"].map((name) => `library.${name}`);

async function testIfSetUp(card: typeof noCard) {
  if ((await callApi("GET /api/v1/unused-services")).names.includes("library")) return undefined;
  return testLibrary(card);
}

export function LibrarySetup({ next }: Slots["library-setup"]) {
  const { say } = useWords();
  const { data: view, error } = useQuery(settingsQuery);
  // A new key empties the form's edits, after they were saved or given up.
  const [round, setRound] = useState(0);
  const toast = useToast();
  const card = useFields(noCard);
  const trial = useAction(testIfSetUp, (service) => {
    if (!service?.test?.passed) return setRound(round + 1);
    toast({ sentence: service.test.sentence });
    next();
  });
  const shownNames = trial.data?.test?.passed === false ? [...names, ...rareNames] : names;
  return (
    <Stack maw={560}>
      {view ? (
        <SettingsForm key={round} view={view} names={shownNames} close={() => trial.mutate(card.values)}>
          <CardFields card={card} />
        </SettingsForm>
      ) : (
        <Skeleton h={320} />
      )}
      {trial.isPending && <Text role="status">{say("first-run.patrons.testing")}</Text>}
      <TrialResult service={trial.data} />
      <ProblemNotice error={error ?? trial.error} />
    </Stack>
  );
}
