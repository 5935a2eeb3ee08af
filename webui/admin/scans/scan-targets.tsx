// Form for where scans are delivered: the default destination, exceptions for user groups, and the shared
// folder. The shared folder can be tested from the form.
import {
  ActionIcon,
  Button,
  Fieldset,
  Group,
  NumberInput,
  PasswordInput,
  Stack,
  Text,
  TextInput,
} from "@mantine/core";
import { ActionButton } from "../../shared/buttons.tsx";
import { NativeSelectField } from "../../shared/choices.tsx";
import { useFields } from "../../shared/fields.ts";
import { type Bound, Form, FormFoot, TextField } from "../../shared/form.tsx";
import { IconTrash } from "@tabler/icons-react";
import type { ScanningView } from "../../../daemon/features/scans/routes.ts";
import { useAction, useApiAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { maximumOf } from "../../shared/limits.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { GroupInput } from "../parts/unit-input.tsx";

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
const splitList = (typed: string): string[] => typed.split(/[\s,;]+/).filter(Boolean);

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
    // Only changed lists are sent, because a cluster with an older box refuses them.
    ...(cloudServers === before.cloudServers ? {} : { cloudServers: splitList(cloudServers) }),
    ...(recipients === before.recipients ? {} : { recipients: splitList(recipients) }),
  };
  return callApi("PUT /api/v1/scanning", { body });
}

export function ScanTargets({ scanning }: { readonly scanning: ScanningView }) {
  const { say } = useWords();
  const form = useFields(toFormValues(scanning));
  const { groups, folder, mailMegabytes } = form.values;
  const action = useAction(() => saveTargets(scanning, form.values));

  return (
    <Stack>
      <Form action={action}>
        <TargetSelect label={say("admin.scans.to")} {...form.bind("to")} />
        <GroupTargetFields groups={groups} change={form.set("groups")} />
        <TextInput
          label={say("admin.scans.folder")}
          description={say("admin.scans.folder.hint", { login: "{login}", home: "{home}" })}
          placeholder="//server/share/{login}"
          {...form.getInputProps("folder.path")}
        />
        {isHomePath(folder.path) && (
          <TextInput
            label={say("admin.scans.servers")}
            description={say("admin.scans.servers.hint")}
            {...form.getInputProps("folder.servers")}
          />
        )}
        <TextInput
          label={say("admin.scans.user")}
          autoComplete="off"
          {...form.getInputProps("folder.user")}
        />
        <PasswordInput
          label={say("admin.scans.password")}
          {...(scanning.folder?.password ? { description: say("admin.scans.password.kept") } : {})}
          autoComplete="new-password"
          {...form.getInputProps("folder.password")}
        />
        <NumberInput
          label={say("admin.scans.mail")}
          min={1}
          max={maximumOf("PUT /api/v1/scanning", "mailBytes") / 1_000_000}
          value={mailMegabytes}
          onChange={(value) => form.setValues({ mailMegabytes: Number(value) })}
        />
        <TextField
          label={say("admin.scans.recipients")}
          description={say("admin.scans.recipients.hint")}
          {...form.bind("recipients")}
        />
        <TextField
          label={say("admin.scans.cloud-servers")}
          description={say("admin.scans.cloud-servers.hint")}
          placeholder="https://dav.example.org"
          {...form.bind("cloudServers")}
        />
        <FormFoot label={say("page.save")} />
      </Form>
      {scanning.folder && <FolderTrial />}
    </Stack>
  );
}

interface TargetSelectProps extends Bound<Target> {
  readonly label: string;
  readonly hidden?: boolean;
}

function TargetSelect({ label, hidden = false, value, change }: TargetSelectProps) {
  const { say } = useWords();
  const data = (["portal", "mail", "folder", "cloud"] as const).map((target) => ({
    value: target,
    label: say(`admin.scans.to.${target}`),
  }));
  return (
    <NativeSelectField
      {...(hidden ? { "aria-label": label, flex: 1 } : { label })}
      data={data}
      value={value}
      change={change}
    />
  );
}

type GroupTargets = readonly [group: string, target: Target][];

function GroupTargetFields({
  groups,
  change,
}: {
  readonly groups: GroupTargets;
  readonly change: (groups: [string, Target][]) => void;
}) {
  const { say } = useWords();
  const updateRow = (index: number, changed: [string, Target]): void =>
    change(groups.map((each, i) => (i === index ? changed : each)));
  return (
    <Fieldset legend={say("admin.scans.groups")}>
      <Stack gap="xs">
        {groups.map(([group, target], i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows have no other name while theirs is typed
          <Group key={i} wrap="nowrap" gap="xs">
            <GroupInput
              flex={1}
              aria-label={say("admin.scans.group")}
              placeholder={say("admin.scans.group")}
              value={group}
              change={(name) => updateRow(i, [name, target])}
            />
            <TargetSelect
              hidden
              label={say("admin.scans.to")}
              value={target}
              change={(next) => updateRow(i, [group, next])}
            />
            <ActionIcon
              variant="subtle"
              color="gray"
              size={36}
              aria-label={say("admin.remove")}
              onClick={() => change(groups.filter((_, index) => index !== i))}
            >
              <IconTrash size={18} aria-hidden />
            </ActionIcon>
          </Group>
        ))}
        <Group>
          <Button variant="subtle" size="xs" onClick={() => change([...groups, ["", "portal"]])}>
            {say("admin.scans.group.add")}
          </Button>
        </Group>
      </Stack>
    </Fieldset>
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
