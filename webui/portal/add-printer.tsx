// Page that adds a printer, for everybody: to one's own device, to a shared computer, to managed ones.
import {
  Accordion,
  Anchor,
  Button,
  Card,
  Center,
  Group,
  List,
  Select,
  Skeleton,
  Stack,
  Table,
  Text,
  Title,
} from "@mantine/core";
import { IconArrowLeft } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { ask } from "../shared/api.ts";
import { HelpLink } from "../shared/help.tsx";
import { LanguageChoice } from "../shared/language-choice.tsx";
import { Mark } from "../shared/mark.tsx";
import { Lost } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { type DeviceFiles, DeviceSteps } from "./device-steps.tsx";
import { addingHelp } from "./help.ts";
import { reachedBy, systemOf, systems } from "./systems.ts";

export function AddPrinter() {
  const { say } = useWords();
  const { data, error, refetch } = useQuery({
    queryKey: ["queue-addresses"],
    queryFn: () => ask("GET /api/v1/queues/addresses"),
  });
  if (error && !data) return <Lost again={() => void refetch()} />;
  return (
    <Center p="md" component="main">
      <Stack w="100%" maw={680} gap="lg">
        <Group c="teal" gap="sm" wrap="nowrap">
          <Mark size={36} />
          <Title order={1} size="h2" c="var(--mantine-color-text)">
            {say("adding.page")}
          </Title>
        </Group>
        <Text>{say("adding.page.what")}</Text>
        <Part title={say("adding.own")} what={say("adding.own.what")}>
          <Group>
            <Button component="a" href="/my/printers">
              {say("adding.own.open")}
            </Button>
          </Group>
        </Part>
        {!data && <Skeleton h={480} />}
        {data && data.queues.length > 0 && <ForEverybody queues={data.queues} />}
        <Ways />
        <Group justify="space-between">
          <Anchor href="/">
            <Group gap={4} wrap="nowrap">
              <IconArrowLeft size={18} aria-hidden />
              {say("trust.back")}
            </Group>
          </Anchor>
          <HelpLink place={addingHelp} />
          <LanguageChoice />
        </Group>
      </Stack>
    </Center>
  );
}

interface PartProps {
  readonly title: string;
  readonly what?: string;
  readonly children: ReactNode;
}

function Part({ title, what, children }: PartProps) {
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="md" component="section">
      <Stack gap="sm">
        <Title order={2} size="h4">
          {title}
        </Title>
        {what !== undefined && <Text>{what}</Text>}
        {children}
      </Stack>
    </Card>
  );
}

interface Queue {
  readonly name: string;
  readonly uri: string;
  readonly default: boolean;
}

function ForEverybody({ queues }: { readonly queues: readonly Queue[] }) {
  const { say } = useWords();
  const [chosen, setChosen] = useState<string>();
  const queue = queues.find(({ name }) => name === chosen) ?? queues.find((one) => one.default) ?? queues[0];
  if (!queue) return null;
  const folder = `/add/${encodeURIComponent(queue.name)}`;
  const files: DeviceFiles = {
    profile: `${folder}/quoin.mobileconfig`,
    scripts: { shell: `${folder}/quoin.sh`, powershell: `${folder}/quoin.ps1` },
  };
  return (
    <>
      {queues.length > 1 && (
        <Select
          label={say("adding.queue")}
          data={queues.map(({ name }) => name)}
          value={queue.name}
          onChange={(name) => setChosen(name ?? undefined)}
          allowDeselect={false}
        />
      )}
      <Part title={say("adding.shared")} what={say("adding.shared.what")}>
        <Accordion variant="separated" order={3} defaultValue={systemOf(navigator) ?? null}>
          {systems.map((system) => (
            <Accordion.Item key={system} value={system}>
              <Accordion.Control>{say(`trust.${system}`)}</Accordion.Control>
              <Accordion.Panel>
                <DeviceSteps
                  system={system}
                  uri={reachedBy(location.hostname, queue.uri)}
                  name={queue.name}
                  files={files}
                />
              </Accordion.Panel>
            </Accordion.Item>
          ))}
        </Accordion>
      </Part>
      <Part title={say("adding.fleet")} what={say("adding.fleet.what")}>
        <List spacing="sm">
          {fleet.map(({ key, file }) => (
            <List.Item key={key}>
              <Anchor
                href={`${folder}/${file}`}
                download
                underline="always"
                py={8}
                display="inline-block"
                style={{ verticalAlign: "top" }}
              >
                {say(key)}
              </Anchor>
            </List.Item>
          ))}
        </List>
        <Text size="sm" c="dimmed">
          {say("adding.fleet.untried")}
        </Text>
      </Part>
    </>
  );
}

const fleet = [
  { key: "adding.fleet.apple", file: "quoin.mobileconfig" },
  { key: "adding.fleet.chromeos", file: "chromeos.json" },
  { key: "adding.fleet.windows", file: "group-policy.ps1" },
] as const;

const ways = [
  "windows",
  "windows-10",
  "windows-old",
  "apple",
  "linux",
  "android",
  "chromeos",
  "other",
] as const;

function Ways() {
  const { say } = useWords();
  return (
    <Part title={say("adding.ways")}>
      <Table>
        <Table.Thead>
          <Table.Tr>
            <Table.Th>{say("adding.ways.system")}</Table.Th>
            <Table.Th>{say("adding.ways.way")}</Table.Th>
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {ways.map((key) => (
            <Table.Tr key={key}>
              {say(`adding.way.${key}`)
                .split("|")
                .map((cell) => (
                  <Table.Td key={cell}>{cell}</Table.Td>
                ))}
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </Part>
  );
}
