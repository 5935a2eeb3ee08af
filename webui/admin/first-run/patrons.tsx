// Setup wizard step that connects a library system. Saving tests it, and a test that passes ends the step.
import { Button, Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useAction, useToast } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { ErrorAlert, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { settingsQuery } from "../parts/queries.ts";
import { SettingsForm } from "../parts/settings-form.tsx";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

const names = ["url", "institution", "user", "password"].map((name) => `library.${name}`);

async function testIfSetUp() {
  if ((await callApi("GET /api/v1/unused-services")).names.includes("library")) return undefined;
  return (await callApi("POST /api/v1/services/{name}/test", { params: { name: "library" } })).test;
}

export function PatronsStep({ isDone, next, back }: StepProps) {
  const { say } = useWords();
  const { data: view, error } = useQuery(settingsQuery);
  // A new key empties the form's edits, after they were saved or given up.
  const [round, setRound] = useState(0);
  const toast = useToast();
  const trial = useAction(testIfSetUp, (test) => {
    if (!test?.passed) return setRound(round + 1);
    toast({ sentence: test.sentence });
    next();
  });
  return (
    <WizardStep
      title={say("first-run.patrons")}
      hint={say("first-run.patrons.hint")}
      back={back}
      skip={isDone ? undefined : next}
      actions={
        isDone && (
          <Button variant="default" onClick={next}>
            {say("first-run.next")}
          </Button>
        )
      }
    >
      <Stack maw={560}>
        {view ? (
          <SettingsForm key={round} view={view} names={names} close={() => trial.mutate()} />
        ) : (
          <Skeleton h={320} />
        )}
        {trial.isPending && <Text role="status">{say("first-run.patrons.testing")}</Text>}
        {trial.data?.passed === false && <ErrorAlert>{trial.data.sentence}</ErrorAlert>}
        <ProblemNotice error={error ?? trial.error} />
      </Stack>
    </WizardStep>
  );
}
