// Page on which the library system is set up and tested.
import { Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { LoadError, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { settingsQuery } from "../parts/queries.ts";
import { Section } from "../parts/section.tsx";
import { settingGroups } from "../parts/setting-groups.ts";
import { SettingsForm } from "../parts/settings-form.tsx";

export function LibraryPage() {
  const { say } = useWords();
  const { data: view, error } = useQuery(settingsQuery);
  // A new key empties the form's edits, after they were saved or given up.
  const [round, setRound] = useState(0);
  if (error && !view) return <LoadError error={error} />;
  const isOn = view?.settings.some(({ name, value }) => name === "library.url" && value !== "");
  return (
    <>
      <PageHead title={say("admin.page.library")} hint={say("patrons.hint")} />
      {view ? (
        <Stack key={round} maw={560}>
          <SettingsForm view={view} names={settingGroups.library.names} close={() => setRound(round + 1)} />
          {isOn && <LibraryTest />}
        </Stack>
      ) : (
        <Skeleton h={500} />
      )}
    </>
  );
}

function LibraryTest() {
  const { say } = useWords();
  const trial = useApiAction("POST /api/v1/services/{name}/test", () => ({
    params: { name: "library" as const },
  }));
  const test = trial.data?.test;
  return (
    <Section
      title={say("patrons.saved")}
      aside={<ActionButton action={trial}>{say("service.library.test")}</ActionButton>}
    >
      <ProblemNotice error={trial.error} />
      <Text role="status" c={test?.passed ? "inherit" : "var(--quoin-danger)"}>
        {test?.sentence}
      </Text>
    </Section>
  );
}
