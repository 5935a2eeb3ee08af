// Sets a card reader's profile: either a known one, or one learnt by holding a card to the reader twice.
import { Button, Group, Radio, Select, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { ReaderProfileView } from "#features/terminals/routes/readers.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { NameInput } from "../parts/inputs/name-input.tsx";
import { Allowed } from "../parts/permissions.tsx";
import type { DeviceAddress } from "./device-names.ts";

interface Props {
  readonly device: DeviceAddress;
  readonly profile: string | undefined;
}

export function ReaderProfile({ device, profile }: Props) {
  const { say } = useWords();
  const profiles = useApi("GET /api/v1/reader-profiles").data?.profiles ?? [];
  const [isLearning, setLearning] = useState(false);
  const setProfile = useApiAction(
    "PATCH /api/v1/terminals/{terminal}/devices/{device}",
    (name: string | null) => ({ ...device, body: { profile: name } }),
    () => setLearning(false),
  );
  const current = profiles.find(({ name }) => name === profile);
  return (
    <Stack gap="xs">
      <Select
        label={say("admin.reader.profile")}
        description={current?.sentence ?? say("admin.reader.profile.hint")}
        placeholder={say("admin.reader.profile.none")}
        data={profiles.map(({ name }) => name)}
        value={profile ?? null}
        onChange={(name) => setProfile.mutate(name)}
        clearable
      />
      <ProblemNotice error={setProfile.error} />
      {isLearning ? (
        <ProfileLearning device={device} use={(name) => setProfile.mutate(name)} />
      ) : (
        <Allowed to="queues.change">
          <Group>
            <Button variant="default" onClick={() => setLearning(true)}>
              {say("admin.reader.learn")}
            </Button>
          </Group>
        </Allowed>
      )}
    </Stack>
  );
}

function ProfileLearning({
  device,
  use,
}: {
  readonly device: DeviceAddress;
  readonly use: (profile: string) => void;
}) {
  const { say, labelled } = useWords();
  const form = useFields({ number: "" });
  const { number } = form.values;
  const reading = useApiAction("POST /api/v1/terminals/{terminal}/forms", {
    ...device,
    body: number.trim() === "" ? {} : { number: number.trim() },
  });
  const { data: found } = reading;
  return (
    <Stack gap="sm">
      <Text size="sm">{say("admin.reader.learn.hint")}</Text>
      <TextField {...labelled("admin.reader.learn.number")} {...form.bind("number")} />
      <Group>
        <ActionButton action={reading} variant={found?.forms.length ? "default" : "filled"}>
          {say("admin.reader.learn.start")}
        </ActionButton>
        {reading.isPending && <Text role="status">{say("admin.reader.learn.waiting")}</Text>}
      </Group>
      <ProblemNotice error={reading.error} />
      {found && !reading.isPending && <Text role="status">{found.sentence}</Text>}
      {found && !reading.isPending && found.forms.length > 0 && (
        <LearntProfileForm forms={found.forms} use={use} />
      )}
    </Stack>
  );
}

type CardFormat = Pick<ReaderProfileView, "form" | "sentence">;

function LearntProfileForm({
  forms,
  use,
}: {
  readonly forms: readonly CardFormat[];
  readonly use: (profile: string) => void;
}) {
  const { say } = useWords();
  const form = useFields({ selectedIndex: "0", name: "" });
  const { selectedIndex, name } = form.values;
  const cardForm = forms[Number(selectedIndex)]?.form ?? {};
  const save = useApiAction(
    "PUT /api/v1/reader-profiles/{profile}",
    { params: { profile: name }, body: { form: cardForm } },
    () => use(name),
  );
  return (
    <>
      <Radio.Group {...form.getInputProps("selectedIndex")} aria-label={say("admin.reader.profile.hint")}>
        <Stack gap="xs">
          {forms.map(({ sentence }, index) => (
            <Radio key={sentence} value={String(index)} label={sentence} />
          ))}
        </Stack>
      </Radio.Group>
      <NameInput
        {...form.bind("name")}
        label={say("admin.reader.learn.name")}
        hint={say("admin.reader.learn.name.hint")}
      />
      <ProblemNotice error={save.error} />
      <Group>
        <ActionButton action={save} variant="filled" disabled={name === ""}>
          {say("admin.reader.learn.save")}
        </ActionButton>
      </Group>
    </>
  );
}
