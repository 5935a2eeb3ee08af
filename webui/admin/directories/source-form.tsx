// Form for a directory or a list: how it is reached, whom it gives, and when it is read.
import { Button, FileButton, Group, SegmentedControl, Stack, Switch, Text, TextInput } from "@mantine/core";
import { IconUpload } from "@tabler/icons-react";
import { useState } from "react";
import type { SourceView } from "../../../daemon/features/directories/routes/sources.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { sendFile } from "../../shared/send-file.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { TitledNameInput, titleOf } from "../parts/name-input.tsx";
import { Remove } from "../parts/remove.tsx";
import { type Directory, DirectoryFields, newDirectory } from "./source-directory.tsx";

interface Props {
  readonly source?: SourceView;
  /** Name of a new source, which is opened. */
  readonly done: (name?: string) => void;
  readonly anew?: () => void;
}

const kinds = ["directory", "list"] as const;
type Kind = (typeof kinds)[number];

export function SourceForm({ source, done, anew }: Props) {
  const { say } = useWords();
  const [kind, setKind] = useState<Kind>(source?.kind ?? "directory");
  return (
    <Stack>
      {!source && (
        <SegmentedControl
          aria-label={say("source.kind")}
          value={kind}
          onChange={(value) => setKind(kinds.find((each) => each === value) ?? kind)}
          data={kinds.map((value) => ({ value, label: say(`source.kind.${value}`) }))}
        />
      )}
      {kind === "directory" ? (
        <DirectoryForm {...(source ? { source } : {})} done={done} {...(anew ? { anew } : {})} />
      ) : (
        <ListForm {...(source ? { source } : {})} done={done} />
      )}
    </Stack>
  );
}

function DirectoryForm({ source, done, anew }: Props) {
  const { say } = useWords();
  const [naming, setNaming] = useState({ name: source?.name ?? "", title: source?.title ?? "" });
  const [directory, setDirectory] = useState<Directory>(source?.directory ?? newDirectory);
  const [password, setPassword] = useState("");
  const [domains, setDomains] = useState(source?.domains.join(", ") ?? "");
  const [paused, setPaused] = useState(source?.paused ?? false);
  const [version] = useState(source?.version ?? 0);
  const { mutate, error, isPending } = useAct(
    (seen: number) =>
      ask("PUT /api/v1/sources/{source}", {
        params: { source: naming.name },
        body: {
          title: titleOf(naming),
          directory,
          paused,
          version: seen,
          domains: domains.split(/[\s,;]+/).filter((each) => each !== ""),
          ...(password === "" ? {} : { password }),
        },
      }),
    () => done(source ? undefined : naming.name),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(version);
      }}
    >
      <Stack>
        {source ? (
          <Title value={naming.title} change={(title) => setNaming({ ...naming, title })} />
        ) : (
          <TitledNameInput value={naming} change={setNaming} hint={say("source.name.hint")} />
        )}
        <DirectoryFields
          directory={directory}
          password={password}
          setPassword={setPassword}
          change={setDirectory}
          source={source?.name}
          hasPassword={source?.password ?? false}
          domains={
            <TextInput
              label={say("source.domains")}
              description={say("source.domains.hint")}
              value={domains}
              onChange={(event) => setDomains(event.currentTarget.value)}
              maxLength={1000}
            />
          }
        />
        {source && <Pause paused={paused} change={setPaused} />}
        <ToldOrConflict
          error={error}
          fields={[
            {
              label: say("source.address"),
              mine: directory.address,
              theirs: source?.directory?.address ?? "",
            },
            { label: say("source.base"), mine: directory.base, theirs: source?.directory?.base ?? "" },
          ]}
          keep={() => source && mutate(source.version)}
          take={() => anew?.()}
        />
        <Group justify="space-between">
          <Button type="submit" loading={isPending}>
            {say(source ? "page.save" : "source.add")}
          </Button>
          {source && <RemoveSource source={source} done={done} />}
        </Group>
      </Stack>
    </form>
  );
}

function Title({ value, change }: { readonly value: string; readonly change: (value: string) => void }) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("place.title")}
      value={value}
      onChange={(event) => change(event.currentTarget.value)}
      maxLength={64}
      autoComplete="off"
    />
  );
}

function Pause({ paused, change }: { readonly paused: boolean; readonly change: (paused: boolean) => void }) {
  const { say } = useWords();
  return (
    <Switch
      label={say("source.paused")}
      description={say("source.paused.hint")}
      checked={paused}
      onChange={(event) => change(event.currentTarget.checked)}
    />
  );
}

/** A file that is brought here, or that a program puts into the box's folder; either way it is read again when it changes. */
function ListForm({ source, done }: Props) {
  const { say } = useWords();
  const [naming, setNaming] = useState({ name: source?.name ?? "", title: source?.title ?? "" });
  const [file, setFile] = useState(source?.list?.file ?? "");
  const { name } = naming;
  const save = useAct(
    () =>
      ask("PUT /api/v1/sources/{source}", {
        params: { source: name },
        body: { title: titleOf(naming), list: { ...source?.list, file: file || `${name}.csv` } },
      }),
    () => done(source ? undefined : name),
  );
  const bring = useAct(
    (list: File) =>
      sendFile(new XMLHttpRequest(), `/api/v1/sources/${name}/file`, list, () => undefined, {
        "content-type": "application/octet-stream",
      }),
    () => done(source ? undefined : name),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        save.mutate();
      }}
    >
      <Stack>
        {source ? (
          <Title value={naming.title} change={(title) => setNaming({ ...naming, title })} />
        ) : (
          <TitledNameInput value={naming} change={setNaming} hint={say("source.name.hint")} />
        )}
        <Group>
          <FileButton onChange={(list) => list && bring.mutate(list)} accept=".csv,.txt,.tsv,.xlsx,text/csv">
            {(props) => (
              <Button
                {...props}
                leftSection={<IconUpload size={18} aria-hidden />}
                disabled={name === ""}
                loading={bring.isPending}
              >
                {say("source.bring")}
              </Button>
            )}
          </FileButton>
          <Text c="dimmed" size="sm">
            {say("import.drop")}
          </Text>
        </Group>
        <TextInput
          label={say("source.file")}
          description={say("source.file.hint")}
          value={file}
          placeholder={name === "" ? "" : `${name}.csv`}
          onChange={(event) => setFile(event.currentTarget.value)}
          maxLength={120}
        />
        <ProblemNotice error={save.error ?? bring.error} />
        <Group justify="space-between">
          <Button type="submit" variant="default" loading={save.isPending}>
            {say("page.save")}
          </Button>
          {source && <RemoveSource source={source} done={done} />}
        </Group>
      </Stack>
    </form>
  );
}

function RemoveSource({ source, done }: { readonly source: SourceView; readonly done: () => void }) {
  const { say } = useWords();
  const { name, title = name, order, domains, paused, directory, list } = source;
  const params = { source: name };
  const options = directory ? { directory } : list ? { list } : {};
  return (
    <Remove
      act={() => ask("DELETE /api/v1/sources/{source}", { params })}
      back={() =>
        ask("PUT /api/v1/sources/{source}", { params, body: { title, order, domains, paused, ...options } })
      }
      sentence={say("source.removed", { name: title })}
      done={done}
    />
  );
}
