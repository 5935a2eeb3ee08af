// The result of a test sign-in or sign-out, shown when the browser has just returned from the service.
import { Alert, Button, Card, Group, Stack, Table, Text } from "@mantine/core";
import { useState } from "react";
import { useSearchParams } from "wouter";
import type { SignInServiceView, SignInTrialView } from "#features/sign-in/routes/sign-in-services.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { consumeSignInResult } from "#shared/sign-in/sign-in-return.ts";
import { SentenceList } from "../parts/lists/sentence-list.tsx";

const signOutOutcomes = ["done", "unsigned", "refused"] as const;

export function TrialResult({ services }: { readonly services: readonly SignInServiceView[] }) {
  const { say } = useWords();
  const [parameters] = useSearchParams();
  const service = parameters.get("trial");
  const signOut = signOutOutcomes.find((each) => each === parameters.get("sign-out"));
  const [arrival] = useState(consumeSignInResult);
  const { data, error } = useApi("GET /api/v1/sign-in-services/{service}/trial", {
    params: { service: service ?? "" },
    enabled: service !== null && arrival !== undefined,
    retry: false,
  });
  if (service === null || !(arrival || signOut)) return null;
  const title = say("services.trial", {
    name: services.find(({ name }) => name === service)?.title ?? service,
  });
  return (
    <Card mb="md" component="section" aria-label={title}>
      <Stack gap="sm" className="wraps">
        <Text fw={650}>{title}</Text>
        {signOut && (
          <Alert role="status" color={signOut === "done" ? "teal" : "yellow"}>
            {say(`services.trial.sign-out.${signOut}`)}
          </Alert>
        )}
        {arrival?.refusal ? (
          <ErrorAlert role="alert">
            {say(arrival.refusal as "refused.sign-in-over")} {error && say("services.trial.failed")}
          </ErrorAlert>
        ) : (
          <ProblemNotice error={error} />
        )}
        {data && !arrival?.refusal && <FoundPerson trial={data} />}
        {data?.advice && (
          <Alert role="note" color="yellow">
            <Text size="sm" fw={650} mb={4}>
              {say("services.trial.advice")}
            </Text>
            <SentenceList size="sm" spacing={4} items={data.advice.map(({ text }) => text)} />
          </Alert>
        )}
        {data && data.facts.length > 0 && <FactsTable facts={data.facts} />}
        {data?.signOut && (
          <Group>
            <Button component="a" variant="default" href={data.signOut}>
              {say("services.trial.sign-out")}
            </Button>
          </Group>
        )}
      </Stack>
    </Card>
  );
}

function FoundPerson({
  trial: { user, named, groups = [], department },
}: {
  readonly trial: SignInTrialView;
}) {
  const { say } = useWords();
  return (
    <>
      {user ? (
        <Text role="status">{say("services.trial.user", user)}</Text>
      ) : (
        named !== "" && <ErrorAlert>{say("services.trial.nobody", { named })}</ErrorAlert>
      )}
      {groups.length > 0 && <Text>{say("services.trial.groups", { names: groups.join(", ") })}</Text>}
      {department && <Text>{say("services.trial.department", { name: department })}</Text>}
    </>
  );
}

function FactsTable({ facts }: Pick<SignInTrialView, "facts">) {
  const { say } = useWords();
  return (
    <Table.ScrollContainer minWidth={280}>
      <Table
        styles={{ th: { minWidth: 130 } }}
        data={{
          head: [say("services.trial.attribute"), say("services.trial.value")],
          body: facts.map(({ name, values }) => [name, values.join(", ")]),
        }}
      />
    </Table.ScrollContainer>
  );
}
