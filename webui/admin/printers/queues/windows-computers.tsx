// Offers the scripts with which Intune or Group Policy adds a queue to Windows computers, and removes it.

import { Alert, Button, Group, Stack, Text, Title } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useState } from "react";
import { Allowed } from "#admin/parts/permissions.tsx";
import { SettingLink } from "#admin/parts/settings/setting-link.tsx";
import type { QueueView } from "#features/printers/routes/queues.ts";
import { downloadBlob } from "#shared/download.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { HelpLink } from "#shared/help.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";

const tools = ["intune", "group-policy"] as const;
const scripts = ["detect", "install", "remove"] as const;

export function WindowsComputers({ queues }: { readonly queues: readonly QueueView[] }) {
  const { say } = useWords();
  const [chosen, choose] = useState<string>();
  const queue = queues.find((each) => (chosen ? each.name === chosen : each.default)) ?? queues[0];
  if (!queue) return <Text>{say("admin.queues.none")}</Text>;
  return (
    <Stack gap="lg">
      <Text>{say("deploy.what")}</Text>
      {queues.length > 1 && (
        <SelectField
          label={say("adding.queue")}
          data={queues.map(({ name, title = name }) => ({ value: name, label: title }))}
          value={queue.name}
          change={choose}
        />
      )}
      <Allowed to="equipment.change">
        <ReplacementWarning queue={queue.name} />
      </Allowed>
      <Group gap="sm">
        {scripts.map((script) => (
          <Button
            key={script}
            component="a"
            href={`/add/${queue.name}/${script}.ps1`}
            download
            variant="default"
            leftSection={<IconDownload aria-hidden />}
          >
            {say(`deploy.${script}`)}
          </Button>
        ))}
      </Group>
      {tools.map((tool) => (
        <Stack key={tool} gap="xs">
          <Title order={3} size="h5">
            {say(`deploy.${tool}`)}
          </Title>
          <Text>{say(`deploy.${tool}.how`)}</Text>
        </Stack>
      ))}
      <Allowed to="equipment.change">
        <SmallWindowFiles queue={queue.name} />
      </Allowed>
      <HelpLink place="queues#windows" />
      <Text c="dimmed">{say("deploy.untried")}</Text>
    </Stack>
  );
}

function ReplacementWarning({ queue }: { readonly queue: string }) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/queues/{queue}/windows-scripts", { params: { queue } });
  if (!data?.lacks) return null;
  return (
    <Alert color="yellow" role="note">
      {say(`deploy.lacks.${data.lacks}`)}
      <SettingLink after={`deploy.lacks.${data.lacks}`} />
    </Alert>
  );
}

function SmallWindowFiles({ queue }: { readonly queue: string }) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/queues/{queue}/windows-scripts", { params: { queue } });
  if (!data) return null;
  const { origin, files = [] } = data.smallWindow ?? {};
  return (
    <Stack gap="xs">
      <Title order={3} size="h5">
        {say("deploy.window")}
      </Title>
      <Text>{origin ? say("deploy.window.how", { origin }) : say("deploy.window.plain")}</Text>
      <Group gap="sm">
        {files.map(({ file, text }) => (
          <Button
            key={file}
            variant="default"
            leftSection={<IconDownload aria-hidden />}
            onClick={() => downloadBlob(file, new Blob([text]))}
          >
            {file}
          </Button>
        ))}
      </Group>
    </Stack>
  );
}
