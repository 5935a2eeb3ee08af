// Form for a source from which users are synchronised: an LDAP directory, a cloud, or a file that lists users. It sets
// the connection, the mapping of the source's data to users, and the sync schedule.

import { Group, SegmentedControl, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { SourceView } from "#features/directories/routes/sources.ts";
import { useApiAction } from "#shared/actions.ts";
import { SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { defined } from "#words/defined.ts";
import { toUrlName } from "#words/index.ts";
import { ModelListLink, peopleFileTypes } from "../lists/list-reading.tsx";
import { VersionedForm } from "../parts/conflict.tsx";
import { CreditOriginInput, listedCreditOrigins } from "../parts/credit-origin.tsx";
import { Slot, type Slots, useIsFilled } from "../parts/frame/slots.tsx";
import { UploadButton } from "../parts/inputs/file-inputs.tsx";
import { titleToStore } from "../parts/inputs/name-input.tsx";
import { GroupInput } from "../parts/inputs/unit-input.tsx";
import { splitList } from "../parts/lists/split-list.ts";
import { AtMainBox } from "../parts/main-box.tsx";
import { RemoveButton } from "../parts/remove.tsx";
import { CloudFields, newCloud } from "./source-cloud.tsx";
import { DirectoryFields, newDirectory } from "./source-directory.tsx";
import { DomainsField, SourceNameField } from "./source-fields.tsx";
import { SourceListPreview } from "./source-list.tsx";

interface Props {
  readonly source?: SourceView | undefined;
  /** The title of a new source, which is then not asked for. */
  readonly firstTitle?: string | undefined;
  /**
   * Called after saving. If a new user source was added, it receives that source's name, so that the caller
   * can open it.
   */
  readonly done: (name?: string) => void;
}

const kinds = ["directory", "entra", "google", "scim", "list"] as const;
type Kind = (typeof kinds)[number];

export function SourceForm({ source, firstTitle, done }: Props) {
  const { say, optionsOf } = useWords();
  const takesPushes = useIsFilled("pushed-source");
  const [kind, setKind] = useState<Kind>(
    source?.cloud?.preset ?? (source?.kind === "list" || source?.kind === "scim" ? source.kind : "directory"),
  );
  return (
    <Stack>
      {!source && (
        <SegmentedControl
          aria-label={say("source.kind")}
          value={kind}
          onChange={(value) => setKind(kinds.find((each) => each === value) ?? kind)}
          data={optionsOf(
            "source.kind",
            kinds.filter((each) => each !== "scim" || takesPushes),
          )}
        />
      )}
      {kind === "list" ? (
        <ListForm source={source} done={done} />
      ) : (
        <DirectoryForm key={kind} kind={kind} source={source} firstTitle={firstTitle} done={done} />
      )}
    </Stack>
  );
}

const toNaming = (source: SourceView | undefined, firstTitle: string) =>
  source
    ? { name: source.name, title: source.title ?? "" }
    : { name: toUrlName(firstTitle), title: firstTitle };

const PushedFields = (props: Slots["pushed-source"]) => <Slot name="pushed-source" with={props} />;

/** Form for an LDAP directory, a cloud, or a source that pushes people by SCIM. */
function DirectoryForm({
  kind,
  source,
  firstTitle = "",
  done,
}: Props & { readonly kind: Exclude<Kind, "list"> }) {
  const { say } = useWords();
  const form = useFields({
    naming: toNaming(source, firstTitle),
    directory: source?.directory ?? newDirectory,
    cloud: source?.cloud ?? (kind === "entra" || kind === "google" ? newCloud(kind) : undefined),
    scim: source?.scim ?? { attributes: {} },
    password: "",
    clientKey: "",
    domains: source?.domains.join(", ") ?? "",
    paused: source?.paused ?? false,
  });
  const { naming, directory, cloud, scim, password, clientKey, domains, paused } = form.values;
  const isScim = kind === "scim";
  const save = useApiAction(
    "PUT /api/v1/sources/{source}",
    (version: number) => ({
      params: { source: naming.name },
      body: {
        title: titleToStore(naming),
        ...(isScim ? { scim } : cloud ? { cloud } : { directory }),
        paused,
        version,
        domains: splitList(domains),
        ...defined({ password: password || undefined, clientKey: clientKey || undefined }),
      },
    }),
    () => done(source ? undefined : naming.name),
  );
  const nameField = <SourceNameField {...form.bind("naming")} isNew={!source} />;
  const shared = {
    password: { ...form.bind("password"), isSaved: source?.password ?? false },
    source: source?.name,
    domains: <DomainsField {...form.bind("domains")} />,
  };
  return (
    <VersionedForm
      record={[kind, source?.name]}
      action={save}
      stored={source}
      compared={isScim ? [] : listConflictFields(say, cloud ? { cloud } : { directory }, source)}
    >
      {isScim && !source && (
        <Text size="sm">
          {say("source.scim.hint")} {say("source.scim.next")}
        </Text>
      )}
      {!(source ? isScim : firstTitle) && nameField}
      {isScim ? (
        source && (
          <PushedFields source={source} scim={scim} change={form.set("scim")}>
            {nameField}
            {shared.domains}
          </PushedFields>
        )
      ) : cloud ? (
        <CloudFields {...shared} cloud={cloud} change={form.set("cloud")} />
      ) : (
        <DirectoryFields
          {...shared}
          clientKey={clientKey}
          setClientKey={form.set("clientKey")}
          savedCertificate={source?.directory?.clientCertificate}
          directory={directory}
          change={form.set("directory")}
        />
      )}
      {source && (
        <SwitchField
          label={say("source.paused")}
          description={say(isScim ? "source.scim.paused.hint" : "source.paused.hint")}
          {...form.bind("paused")}
        />
      )}
      <FormFoot label={say(source ? "page.save" : "source.add")} row={{ justify: "space-between" }}>
        {source && <RemoveSourceButton source={source} done={done} />}
      </FormFoot>
    </VersionedForm>
  );
}

/** Lists what is shown of both sides when somebody else has changed the source meanwhile. */
function listConflictFields(
  say: Words["say"],
  mine: Pick<SourceView, "directory" | "cloud">,
  theirs: SourceView | undefined,
) {
  const field = (label: string, read: (side: typeof mine) => string | undefined) => ({
    label,
    mine: read(mine) ?? "",
    theirs: (theirs && read(theirs)) ?? "",
  });
  return mine.cloud
    ? (["only", "except"] as const).map((name) =>
        field(say(`source.cloud.${name}`), ({ cloud }) => cloud?.[name].join(", ")),
      )
    : (["address", "base"] as const).map((name) =>
        field(say(`source.${name}`), ({ directory }) => directory?.[name]),
      );
}

/**
 * Form for a file that lists users. The file is uploaded here, or a program places it in the box's folder.
 * The box rereads the file whenever it changes.
 */
function ListForm({ source, done }: Props) {
  const { say, labelled } = useWords();
  const { group: storedGroup = "", ...stored } = source?.list ?? {};
  const form = useFields({
    naming: { name: source?.name ?? "", title: source?.title ?? "" },
    file: source?.list?.file ?? "",
    // A list that was set up without an answer keeps none until somebody gives one.
    creditAs: source ? source.list?.creditAs : "carried-over",
    group: storedGroup,
    holdsActivities: source?.list?.holds !== undefined,
  });
  const { naming, file, creditAs, group, holdsActivities } = form.values;
  const [list, setList] = useState<File | null>(null);
  const choice = { ...(creditAs ? { creditAs } : {}), ...(group.trim() ? { group: group.trim() } : {}) };
  const { name } = naming;
  const save = useApiAction(
    "PUT /api/v1/sources/{source}",
    {
      params: { source: name },
      body: {
        title: titleToStore(naming),
        list: {
          ...stored,
          ...(holdsActivities ? { holds: "activities" as const } : choice),
          file: file || `${name}.csv`,
        },
      },
    },
    () => done(source ? undefined : name),
  );
  return (
    <Form record={source?.name} action={save}>
      <SourceNameField {...form.bind("naming")} isNew={!source} />
      <SwitchField
        {...labelled("source.holds")}
        {...form.bind("holdsActivities")}
        disabled={source !== undefined}
      />
      {!holdsActivities && (
        <>
          <CreditOriginInput
            label={say("origin.source.question")}
            origins={listedCreditOrigins}
            {...form.bind("creditAs")}
            isOptional
          />
          <GroupInput {...labelled("import.group")} {...form.bind("group")} />
          {list ? (
            <SourceListPreview
              source={name}
              stored={source?.list}
              list={list}
              choices={choice}
              back={() => setList(null)}
              done={() => done(source ? undefined : name)}
            />
          ) : (
            <AtMainBox act="directory-run">
              <ListFileButton isDisabled={name === ""} choose={setList} />
            </AtMainBox>
          )}
        </>
      )}
      <TextField
        {...labelled("source.file")}
        {...form.bind("file")}
        placeholder={name === "" ? "" : `${name}.csv`}
        maxLength={maxLengthOf("PUT /api/v1/sources/{source}", "list.file")}
      />
      <FormFoot label={say("page.save")} variant="default" row={{ justify: "space-between" }}>
        {source && <RemoveSourceButton source={source} done={done} />}
      </FormFoot>
    </Form>
  );
}

function ListFileButton(props: {
  readonly isDisabled: boolean;
  readonly choose: (file: File | null) => void;
}) {
  const { say } = useWords();
  return (
    <Group>
      <UploadButton
        onChange={props.choose}
        accept={peopleFileTypes}
        variant="filled"
        disabled={props.isDisabled}
      >
        {say("source.bring")}
      </UploadButton>
      <ModelListLink />
    </Group>
  );
}

function RemoveSourceButton({ source, done }: { readonly source: SourceView; readonly done: () => void }) {
  const { say } = useWords();
  const { name, title = name } = source;
  const params = { source: name };
  return (
    <RemoveButton
      route="DELETE /api/v1/sources/{source}"
      input={{ params }}
      subject={title}
      sentence={say("source.removed", { name: title })}
      done={done}
    />
  );
}
