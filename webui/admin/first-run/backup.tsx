// Setup wizard step that asks where the copies of the accounts go: a stick, a share, another box, or nowhere.
import { Button, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { LoadError, PageSpinner, ProblemNotice } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import {
  BackupStatus,
  DiskOffer,
  KeyNotice,
  ScheduleForm,
  useBackupKey,
  useNightlyBackup,
} from "../backup/nightly-backup.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";
import { Choices, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

const destinations = ["stick", "share", "box", "nowhere"] as const;
type Destination = (typeof destinations)[number];

export function BackupStep({ next, back }: StepProps) {
  const { say } = useWords();
  const { data: backup, error } = useNightlyBackup();
  const [key, keepKey] = useBackupKey();
  const [destination, setDestination] = useState<Destination>("stick");
  const decline = useApiAction(
    "PUT /api/v1/first-run/steps/{step}",
    { params: { step: "backup" }, body: { declined: true } },
    next,
  );
  if (!backup) return error ? <LoadError error={error} /> : <PageSpinner />;
  const { plan, last, failure, disks } = backup;
  const isMade = last !== undefined && !failure && !plan?.sameDisk && !plan?.paused;
  const choices = destinations.map((value) => ({
    value,
    label: say(`first-run.backup.${value}`),
    hint: say(`first-run.backup.${value}.hint`),
  }));
  return (
    <WizardStep
      title={say("first-run.backup")}
      hint={say("first-run.backup.hint")}
      back={back}
      skip={isMade ? undefined : next}
      actions={
        isMade ? (
          <Button onClick={next}>{say("first-run.next")}</Button>
        ) : (
          destination === "nowhere" && (
            <ActionButton action={decline}>{say("first-run.backup.decline")}</ActionButton>
          )
        )
      }
    >
      <Stack maw={820}>
        <BackupStatus backup={backup} />
        <KeyNotice text={key} />
        {isMade && key === undefined && (
          <Text>
            {say("first-run.backup.key-lost")}
            <SettingLink after="first-run.backup.key-lost" />
          </Text>
        )}
        {!isMade && (
          <>
            <Choices
              label={say("first-run.backup.where")}
              choices={choices}
              value={destination}
              change={setDestination}
            />
            {destination === "stick" && <DiskOffer backup={backup} onKeyGenerated={keepKey} />}
            {destination === "stick" && disks.length === 0 && <Text>{say("first-run.backup.no-stick")}</Text>}
            {destination === "share" && (
              <ScheduleForm key={backup.version} backup={backup} onKeyGenerated={keepKey} />
            )}
            {destination === "box" && (
              <LinkButton href="/admin/boxes" style={{ alignSelf: "start" }}>
                {say("first-run.backup.box.add")}
              </LinkButton>
            )}
          </>
        )}
        <ProblemNotice error={decline.error} />
      </Stack>
    </WizardStep>
  );
}
