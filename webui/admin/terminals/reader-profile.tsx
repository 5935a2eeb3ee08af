// Profile of a reader: chosen among those that are known, or learnt from a card that is held to it twice.
import { Button, Group, Radio, Select, Stack, Text, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { ReaderProfileView } from "../../../daemon/features/terminals/routes/readers.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { readerProfilesAsked } from "./queries.ts";
import { NameInput } from "../parts/name-input.tsx";

interface Props {
  readonly terminal: string;
  /** Name of the reader at its terminal: keyboard-wedge. */
  readonly device: string;
  readonly profile: string | undefined;
}

export function ReaderProfile({ terminal, device, profile }: Props) {
  const { say, language } = useWords();
  const { data: profiles = [] } = useQuery(readerProfilesAsked(language));
  const [learns, setLearns] = useState(false);
  const params = { terminal, device };
  const follow = useAct(
    (name: string | null) =>
      ask("PATCH /api/v1/terminals/{terminal}/devices/{device}", { params, body: { profile: name } }),
    () => setLearns(false),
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
        onChange={(name) => follow.mutate(name)}
        clearable
      />
      <ProblemNotice error={follow.error} />
      {learns ? (
        <Learning terminal={terminal} use={(name) => follow.mutate(name)} />
      ) : (
        <Group>
          <Button variant="default" onClick={() => setLearns(true)}>
            {say("admin.reader.learn")}
          </Button>
        </Group>
      )}
    </Stack>
  );
}

function Learning({ terminal, use }: { readonly terminal: string; readonly use: (profile: string) => void }) {
  const { say } = useWords();
  const [number, setNumber] = useState("");
  const params = { terminal };
  const reading = useAct(() =>
    ask("POST /api/v1/terminals/{terminal}/forms", {
      params,
      body: number.trim() === "" ? {} : { number: number.trim() },
    }),
  );
  const { data: found } = reading;
  return (
    <Stack gap="sm">
      <Text size="sm">{say("admin.reader.learn.hint")}</Text>
      <TextInput
        label={say("admin.reader.learn.number")}
        description={say("admin.reader.learn.number.hint")}
        value={number}
        onChange={(event) => setNumber(event.currentTarget.value)}
        autoComplete="off"
      />
      <Group>
        <Button
          variant={found?.forms.length ? "default" : "filled"}
          loading={reading.isPending}
          onClick={() => reading.mutate()}
        >
          {say("admin.reader.learn.start")}
        </Button>
        {reading.isPending && <Text role="status">{say("admin.reader.learn.waiting")}</Text>}
      </Group>
      <ProblemNotice error={reading.error} />
      {found && !reading.isPending && <Text role="status">{found.sentence}</Text>}
      {found && !reading.isPending && found.forms.length > 0 && <Learnt forms={found.forms} use={use} />}
    </Stack>
  );
}

type Form = Pick<ReaderProfileView, "form" | "sentence">;

function Learnt({
  forms,
  use,
}: {
  readonly forms: readonly Form[];
  readonly use: (profile: string) => void;
}) {
  const { say } = useWords();
  const [chosen, setChosen] = useState(0);
  const [name, setName] = useState("");
  const { form } = forms[chosen] ?? { form: {} };
  const { mutate, error, isPending } = useAct(
    () => ask("PUT /api/v1/reader-profiles/{profile}", { params: { profile: name }, body: { form } }),
    () => use(name),
  );
  return (
    <>
      <Radio.Group
        value={String(chosen)}
        onChange={(value) => setChosen(Number(value))}
        aria-label={say("admin.reader.profile.hint")}
      >
        <Stack gap="xs">
          {forms.map(({ sentence }, at) => (
            <Radio key={sentence} value={String(at)} label={sentence} />
          ))}
        </Stack>
      </Radio.Group>
      <NameInput
        value={name}
        change={setName}
        label={say("admin.reader.learn.name")}
        hint={say("admin.reader.learn.name.hint")}
      />
      <ProblemNotice error={error} />
      <Group>
        <Button loading={isPending} disabled={name === ""} onClick={() => mutate()}>
          {say("admin.reader.learn.save")}
        </Button>
      </Group>
    </>
  );
}
