// Form for where scans are delivered: the default destination, exceptions for user groups, and the shared
// folder. The shared folder can be tested from the form.
import { Group, type NativeSelectProps, NumberInput, Stack, Text } from "@mantine/core";
import type { ScanningView } from "#features/scans/routes.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { bindParts, useFields } from "#shared/forms/fields.ts";
import { type Bound, Form, FormFoot, PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maximumOf } from "#shared/limits.ts";
import { scanTargets } from "#words/choices.ts";
import { GroupInput } from "../parts/inputs/unit-input.tsx";
import { RowList } from "../parts/lists/row-list.tsx";
import { splitList } from "../parts/lists/split-list.ts";

type Target = ScanningView["to"];
const MB = 1_000_000;

const toFormValues = (scanning: ScanningView) => ({
  to: scanning.to,
  groups: Object.entries(scanning.groups),
  folder: {
    path: scanning.folder?.path ?? "",
    servers: scanning.folder?.servers?.join(", ") ?? "",
    user: scanning.folder?.user ?? "",
    password: "",
  },
  mailMegabytes: scanning.mailBytes / MB,
  cloudServers: scanning.cloudServers.join(", "),
  recipients: scanning.recipients.join(", "),
});

const isHomePath = (path: string): boolean => path.trim().startsWith("{home}");

function saveTargets(scanning: ScanningView, values: ReturnType<typeof toFormValues>): Promise<ScanningView> {
  const { to, groups, folder, mailMegabytes, cloudServers, recipients } = values;
  const before = toFormValues(scanning);
  const { password, servers, ...rest } = folder;
  const folderSettings = isHomePath(folder.path)
    ? { ...rest, servers: servers.split(/[\s,;\\/]+/).filter(Boolean) }
    : rest;
  const body = {
    to,
    mailBytes: Math.round(mailMegabytes * MB),
    version: scanning.version,
    groups: Object.fromEntries(groups.filter(([group]) => group.trim() !== "")),
    ...(folder.path === "" && !scanning.folder
      ? {}
      : { folder: { ...folderSettings, ...(password === "" ? {} : { password }) } }),
    ...(cloudServers === before.cloudServers ? {} : { cloudServers: splitList(cloudServers) }),
    ...(recipients === before.recipients ? {} : { recipients: splitList(recipients) }),
  };
  return callApi("PUT /api/v1/scanning", { body });
}

export function ScanTargets({ scanning }: { readonly scanning: ScanningView }) {
  const { say, labelled } = useWords();
  const form = useFields(toFormValues(scanning));
  const { folder, mailMegabytes } = form.values;
  const bindFolder = bindParts(folder, form.set("folder"));
  const action = useAction(() => saveTargets(scanning, form.values));

  return (
    <Stack>
      <Form action={action}>
        <TargetSelect label={say("admin.scans.to")} {...form.bind("to")} />
        <GroupTargetFields {...form.bind("groups")} />
        <TextField
          label={say("admin.scans.folder")}
          description={say("admin.scans.folder.hint", { login: "{login}", home: "{home}" })}
          placeholder="//server/share/{login}"
          {...bindFolder("path")}
        />
        {isHomePath(folder.path) && (
          <TextField {...labelled("admin.scans.servers")} {...bindFolder("servers")} />
        )}
        <TextField label={say("admin.scans.user")} {...bindFolder("user")} />
        <PasswordField
          label={say("admin.scans.password")}
          description={scanning.folder?.password && say("secret.kept")}
          {...bindFolder("password")}
        />
        <NumberInput
          {...labelled("admin.scans.mail")}
          min={1}
          max={maximumOf("PUT /api/v1/scanning", "mailBytes") / 1_000_000}
          value={mailMegabytes}
          onChange={(value) => form.setValues({ mailMegabytes: Number(value) })}
        />
        <TextField {...labelled("admin.scans.recipients")} {...form.bind("recipients")} />
        <TextField
          {...labelled("admin.scans.cloud-servers")}
          placeholder="https://dav.example.org"
          {...form.bind("cloudServers")}
        />
        <FormFoot label={say("page.save")} />
      </Form>
      {scanning.folder && <FolderTrial />}
    </Stack>
  );
}

function TargetSelect(props: Omit<NativeSelectProps, "value"> & Bound<Target>) {
  const { optionsOf } = useWords();
  return <NativeSelectField data={optionsOf("admin.scans.to", scanTargets)} {...props} />;
}

function GroupTargetFields(field: Bound<[group: string, target: Target][]>) {
  const { say } = useWords();
  return (
    <RowList
      label={say("admin.scans.groups")}
      addLabel={say("admin.scans.group.add")}
      blank={["", "portal"]}
      {...field}
    >
      {([group, target], change) => (
        <>
          <GroupInput
            flex={1}
            aria-label={say("admin.scans.group")}
            placeholder={say("admin.scans.group")}
            value={group}
            change={(name) => change([name, target])}
          />
          <TargetSelect
            flex={1}
            aria-label={say("admin.scans.to")}
            value={target}
            change={(next) => change([group, next])}
          />
        </>
      )}
    </RowList>
  );
}

/** Tests the shared folder by writing a small file where a given user's scans would go. */
function FolderTrial() {
  const { say } = useWords();
  const form = useFields({ login: "" });
  const { login } = form.values;
  const action = useApiAction("POST /api/v1/scanning/trial", { body: { login } });
  return (
    <Stack gap="xs">
      <Group align="flex-end" wrap="nowrap">
        <TextField flex={1} label={say("admin.scans.trial.login")} {...form.bind("login")} />
        <ActionButton action={action} disabled={login === ""}>
          {say("admin.scans.trial")}
        </ActionButton>
      </Group>
      {action.data && <Text role="status">{say("admin.scans.trial.done", { name: action.data.name })}</Text>}
      <ProblemNotice error={action.error} />
    </Stack>
  );
}
