// Offers the scripts with which Intune or Group Policy adds a queue to Windows computers, and removes it.
import type { QueueView } from "../../../daemon/features/printers/routes/queues.ts";
import { Button, Group, Stack, Text, Title } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useState } from "react";
import { SelectField } from "../../shared/select-field.tsx";
import { useWords } from "../../shared/words.tsx";

const tools = ["intune", "group-policy"] as const;

export function WindowsComputers({ queues }: { readonly queues: readonly QueueView[] }) {
  const { say } = useWords();
  const [chosen, choose] = useState<string>();
  const queue = queues.find((each) => (chosen ? each.name === chosen : each.default)) ?? queues[0];
  if (!queue) return <Text>{say("admin.queues.none")}</Text>;
  const folder = `/add/${encodeURIComponent(queue.name)}`;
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
      {tools.map((tool) => (
        <Stack key={tool} component="section" gap="xs" aria-label={say(`deploy.${tool}`)}>
          <Title order={3} size="h5">
            {say(`deploy.${tool}`)}
          </Title>
          <Text>{say(`deploy.${tool}.how`)}</Text>
          <Group gap="sm">
            <ScriptLink href={`${folder}/${tool}.ps1`} label={say("deploy.add")} />
            <ScriptLink href={`${folder}/${tool}-remove.ps1`} label={say("deploy.remove")} />
          </Group>
        </Stack>
      ))}
      <Text c="dimmed">{say("deploy.untried")}</Text>
    </Stack>
  );
}

function ScriptLink({ href, label }: { readonly href: string; readonly label: string }) {
  return (
    <Button component="a" href={href} download variant="default" leftSection={<IconDownload aria-hidden />}>
      {label}
    </Button>
  );
}
