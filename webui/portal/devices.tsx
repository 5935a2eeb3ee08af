// Devices of a user: an address for each, with the steps of its system, and the way to end it.
import { Accordion, Alert, Anchor, Button, Card, Group, Select, Stack, Text, Title } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { ask } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { DeviceSteps } from "./device-steps.tsx";
import { reachedBy, type System, systemOf, systems } from "./systems.ts";

interface Queue {
  readonly name: string;
  readonly default: boolean;
}

export function Devices({ queues }: { readonly queues: readonly Queue[] }) {
  const { say } = useWords();
  const [queue, setQueue] = useState(queues.find((one) => one.default)?.name ?? queues[0]?.name ?? "");
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="md" component="section">
      <Stack gap="md">
        <Title order={2} size="h4">
          {say("adding.title")}
        </Title>
        <Text>{say("adding.what")}</Text>
        {queues.length > 1 && (
          <Select
            label={say("adding.queue")}
            data={queues.map(({ name }) => name)}
            value={queue}
            onChange={(chosen) => setQueue(chosen ?? queue)}
            allowDeselect={false}
          />
        )}
        <Accordion variant="separated" defaultValue={systemOf(navigator) ?? null}>
          {systems.map((system) => (
            <Accordion.Item key={system} value={system}>
              <Accordion.Control>{say(`trust.${system}`)}</Accordion.Control>
              <Accordion.Panel>
                <OneSystem key={queue} system={system} queue={queue} />
              </Accordion.Panel>
            </Accordion.Item>
          ))}
        </Accordion>
        <Anchor href="/add" size="sm" py={10} display="inline-block">
          {say("adding.others")}
        </Anchor>
        <Known />
      </Stack>
    </Card>
  );
}

function OneSystem({ system, queue }: { readonly system: System; readonly queue: string }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () =>
      ask("POST /api/v1/me/addresses", { body: { queue: queue as never, device: say(`trust.${system}`) } }),
    onSuccess: () => client.invalidateQueries({ queryKey: ["me", "addresses"] }),
  });
  if (!data)
    return (
      <Stack gap="xs" align="flex-start">
        <Button loading={isPending} leftSection={<IconKey size={18} aria-hidden />} onClick={() => mutate()}>
          {say("adding.prepare")}
        </Button>
        <ProblemNotice error={error} />
      </Stack>
    );
  return (
    <>
      <DeviceSteps
        system={system}
        uri={reachedBy(window.location.hostname, data.uri)}
        name={data.name}
        files={data}
      />
      <Alert color="teal" icon={<IconKey aria-hidden />} mt="md">
        {say("adding.once")}
      </Alert>
    </>
  );
}

function Known() {
  const { say, when } = useWords();
  const client = useQueryClient();
  const queryKey = ["me", "addresses"];
  const { data } = useQuery({ queryKey, queryFn: () => ask("GET /api/v1/me/addresses") });
  const { mutate, error } = useMutation({
    mutationFn: (address: string) => ask("DELETE /api/v1/me/addresses/{address}", { params: { address } }),
    onSettled: () => client.invalidateQueries({ queryKey }),
  });
  if (!data || data.addresses.length === 0) return null;
  return (
    <Stack gap="sm">
      <Title order={3} size="h5">
        {say("adding.devices")}
      </Title>
      {data.addresses.map(({ id, queue, device, createdAt }) => (
        <Group key={id} justify="space-between" wrap="nowrap">
          <div style={{ minWidth: 0 }}>
            <Text lineClamp={1}>{device ?? say("adding.office")}</Text>
            <Text size="sm" c="dimmed">
              {`${queue} · ${when(createdAt)}`}
            </Text>
          </div>
          <Button variant="default" flex="none" onClick={() => mutate(id)}>
            {say("adding.remove")}
          </Button>
        </Group>
      ))}
      <ProblemNotice error={error} />
    </Stack>
  );
}
