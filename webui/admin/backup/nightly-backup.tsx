// Nightly backups: their schedule and the result of the last run.
import { Alert, Code, NumberInput, SimpleGrid, Stack, Text } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { useState } from "react";
import type { NightlyBackupView } from "#features/backup/routes/nightly-backup.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, LoadError, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { maximumOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { AtMainBox, useIsElsewhere } from "../parts/main-box.tsx";

/** Polling interval while a backup is running. */
const refreshMs = 3_000;

export function NightlyBackup() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/nightly-backup", {
    refetchInterval: ({ state }) =>
      state.data?.running || awaitsFirstBackup(state.data) ? refreshMs : false,
  });
  const [key, setKey] = useState<string>();
  if (error && !data) return <LoadError error={error} />;
  return (
    <Section title={say("backup.nightly")} id="nightly">
      {data && <BackupStatus backup={data} />}
      {key !== undefined && (
        <Alert color="yellow" icon={<IconKey aria-hidden />}>
          <Text fw={600}>{say("backup.nightly.key")}</Text>
          <Code fz="md" block>
            {key}
          </Code>
          {say("backup.nightly.key.why")}
        </Alert>
      )}
      <AtMainBox act="nightly-backup" />
      {data && <ScheduleForm key={data.version} backup={data} onKeyGenerated={setKey} />}
    </Section>
  );
}

/**
 * Says whether a newly saved backup schedule has not had its first backup yet. That backup starts a moment
 * after saving.
 */
const awaitsFirstBackup = (backup: NightlyBackupView | undefined): boolean =>
  backup?.plan !== undefined &&
  !backup.plan.paused &&
  backup.last === undefined &&
  backup.failure === undefined;

function BackupStatus({ backup: { plan, running, last, failure } }: { readonly backup: NightlyBackupView }) {
  const { say, when, fileSize } = useWords();
  if (!plan) return null;
  const { folder, paused, sameDisk } = plan;
  return (
    <Stack gap="xs" role="status">
      {running && <StatusBadge tone="waiting">{say("backup.nightly.running")}</StatusBadge>}
      {failure && !running && (
        <ErrorAlert role="alert" title={failure.sentence}>
          {failure.remedy}
        </ErrorAlert>
      )}
      {last ? (
        <div>
          <StatusBadge tone={failure ? "waiting" : "ready"}>
            {say("backup.nightly.last", { at: when(last.at) })}
          </StatusBadge>
          <Hint className="wraps">
            {say("backup.nightly.last.file", {
              name: last.name,
              size: fileSize(last.bytes),
              folder,
            })}
          </Hint>
        </div>
      ) : (
        !running && !failure && !paused && <Text>{say("backup.nightly.none")}</Text>
      )}
      {paused && <Alert color="yellow">{say("backup.nightly.paused")}</Alert>}
      {sameDisk && <Alert color="yellow">{say("backup.nightly.same-disk")}</Alert>}
    </Stack>
  );
}

interface ScheduleValues {
  readonly at: string;
  readonly folder: string;
  readonly user: string;
  readonly password: string;
  readonly passphrase: string;
  readonly keep: number | string;
}

interface ScheduleFormProps {
  readonly backup: NightlyBackupView;
  readonly onKeyGenerated: (key: string | undefined) => void;
}

function ScheduleForm({
  backup: { plan, defaults, version, running },
  onKeyGenerated: drawn,
}: ScheduleFormProps) {
  const { say, labelled } = useWords();
  const form = useFields<ScheduleValues>({
    at: plan?.at ?? defaults.at,
    folder: plan?.folder ?? "",
    user: plan?.user ?? "",
    password: "",
    passphrase: "",
    keep: plan?.keep ?? defaults.keep,
  });
  const { at, folder, user, password, passphrase, keep } = form.values;
  const isNetworkShare = /^\s*[/\\]{2}/.test(folder);
  const isLost = plan?.lacksSecrets === true;
  const credentials = isNetworkShare
    ? { ...(user.trim() === "" && !plan?.user ? {} : { user }), ...(password === "" ? {} : { password }) }
    : {};
  const body = {
    at,
    folder,
    keep: Number(keep),
    version,
    ...credentials,
    ...(passphrase.trim() === "" ? {} : { passphrase }),
  };
  const save = useApiAction("PUT /api/v1/nightly-backup", { body }, ({ key }) => drawn(key));
  return (
    <Form action={save} isReady={folder.trim() !== ""} gap="sm">
      <TextField {...labelled("backup.nightly.folder")} {...form.bind("folder")} required />
      {isNetworkShare && (
        <SimpleGrid cols={{ base: 1, xs: 2 }} style={{ alignItems: "end" }}>
          <TextField label={say("backup.nightly.user")} {...form.bind("user")} />
          <PasswordField
            label={say("backup.nightly.password")}
            placeholder={plan?.user && user.trim() !== "" && !isLost ? say("secret.kept") : ""}
            required={isLost && user.trim() !== ""}
            {...form.bind("password")}
          />
        </SimpleGrid>
      )}
      <Schedule form={form} />
      <PasswordField
        label={say("backup.nightly.passphrase")}
        description={!isLost && say(plan ? "secret.kept" : "backup.nightly.passphrase.hint")}
        required={isLost}
        {...form.bind("passphrase")}
      />
      <Text size="sm">{say("backup.nightly.apart")}</Text>
      <FormFoot label={say(plan ? "backup.nightly.save" : "backup.nightly.set")}>
        {plan && (
          <ScheduleButtons isRunning={running} isPaused={plan.paused} stopped={() => drawn(undefined)} />
        )}
      </FormFoot>
    </Form>
  );
}

/** Fields for the time of the backup and the number of backups to keep. */
function Schedule({ form }: { readonly form: Fields<ScheduleValues> }) {
  const { say } = useWords();
  return (
    <SimpleGrid cols={2} style={{ alignItems: "end" }}>
      <TextField type="time" label={say("backup.nightly.at")} {...form.bind("at")} required />
      <NumberInput
        label={say("backup.nightly.keep")}
        {...form.getInputProps("keep")}
        min={1}
        max={maximumOf("PUT /api/v1/nightly-backup", "keep")}
        required
      />
    </SimpleGrid>
  );
}

interface ScheduleButtonsProps {
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  readonly stopped: () => void;
}

function ScheduleButtons({ isRunning, isPaused, stopped }: ScheduleButtonsProps) {
  const { say } = useWords();
  const isElsewhere = useIsElsewhere()("nightly-backup");
  const run = useApiAction("POST /api/v1/nightly-backup/run", {});
  const stop = useApiAction("DELETE /api/v1/nightly-backup", {}, stopped);
  return (
    <>
      {!isPaused && !isElsewhere && (
        <ActionButton action={run} disabled={isRunning}>
          {say("backup.nightly.run")}
        </ActionButton>
      )}
      <ActionButton action={stop} variant="subtle" color="red">
        {say("backup.nightly.stop")}
      </ActionButton>
      <ProblemNotice error={run.error ?? stop.error} />
    </>
  );
}
