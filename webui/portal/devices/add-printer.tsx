// Public page for adding a printer. It sends people to the page for their own device, and has the steps and files
// for shared and managed computers.
import { Accordion, Anchor, Button, Group, List, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useState } from "react";
import type { Answer } from "#shared/api.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, UnreachableNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";
import { addPrinterHelp } from "../help.ts";
import { DeviceSteps, OtherMeans, type PrinterSetup, SetupValues } from "./device-steps.tsx";
import { PublicPage } from "./public-page.tsx";
import { detectSystem, deviceSystems, withHostname } from "./systems.ts";

export function AddPrinterPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/queues/addresses");
  if (error && !data) return <UnreachableNotice />;
  return (
    <PublicPage title={say("adding.page")} help={addPrinterHelp}>
      <Text>{say("adding.what")}</Text>
      <Group>
        <Button component="a" href="/my/device" size="md">
          {say("adding.own.open")}
        </Button>
      </Group>
      {!data && <Skeleton h={56} />}
      {data && data.queues.length > 0 && (
        <CollapsibleSection title={say("adding.others")}>
          <SharedDeviceInstructions queues={data.queues} />
        </CollapsibleSection>
      )}
    </PublicPage>
  );
}

type Queue = Answer<"GET /api/v1/queues/addresses">["queues"][number];

function SharedDeviceInstructions({ queues }: { readonly queues: readonly Queue[] }) {
  const { say } = useWords();
  const [selectedName, setSelectedName] = useState<string>();
  const queue =
    queues.find(({ name }) => name === selectedName) ?? queues.find((each) => each.default) ?? queues[0];
  if (!queue) return null;
  const folder = `/add/${encodeURIComponent(queue.name)}`;
  const setup: PrinterSetup = {
    uri: withHostname(location.hostname, queue.uri),
    name: queue.name,
    profile: `${folder}/quoin.mobileconfig`,
    scripts: { shell: `${folder}/quoin.sh`, powershell: `${folder}/quoin.ps1` },
  };
  return (
    <>
      {queues.length > 1 && (
        <SelectField
          label={say("adding.queue")}
          data={queues.map(({ name }) => name)}
          value={queue.name}
          change={setSelectedName}
        />
      )}
      <Text>{say("adding.shared.what")}</Text>
      <Accordion variant="separated" order={3} defaultValue={detectSystem(navigator) ?? null}>
        {deviceSystems.map((system) => (
          <Accordion.Item key={system} value={system}>
            <Accordion.Control>{say(`trust.${system}`)}</Accordion.Control>
            <Accordion.Panel>
              <Stack>
                <DeviceSteps system={system} uri={setup.uri} name={setup.name}>
                  <SetupValues system={system} setup={setup} />
                </DeviceSteps>
                <OtherMeans system={system} setup={setup} />
              </Stack>
            </Accordion.Panel>
          </Accordion.Item>
        ))}
      </Accordion>
      <Title order={3} size="h5">
        {say("adding.fleet")}
      </Title>
      <Text>{say("adding.fleet.what")}</Text>
      <List spacing="sm">
        {managedDeviceFiles.map(({ key, file }) => (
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
      <Hint>{say("adding.fleet.untried")}</Hint>
    </>
  );
}

const managedDeviceFiles = [
  { key: "adding.fleet.apple", file: "quoin.mobileconfig" },
  { key: "adding.fleet.chromeos", file: "chromeos.json" },
  { key: "adding.fleet.windows", file: "install.ps1" },
  { key: "adding.fleet.intune", file: "detect.ps1" },
] as const;
