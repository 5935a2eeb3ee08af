// The page on which a person adds the printer to their own device, once. It recognises the system, and lists
// the devices that were added before.
import { Button, Group, Skeleton, Stack, Text, Title } from "@mantine/core";
import { IconDeviceDesktop } from "@tabler/icons-react";
import { type PropsWithChildren, useState } from "react";
import { useLocation } from "wouter";
import type { MeView } from "#features/people/routes/me.ts";
import type { MyAddressesView } from "#features/printers/routes/my-addresses.ts";
import { useApiAction } from "#shared/actions.ts";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice, UnreachableNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { smallWindowPath, smallWindowSize } from "#shared/live.ts";
import { useApi } from "#shared/queries.ts";
import { ProofDialog } from "#shared/sign-in/reauthentication-dialog.tsx";
import { UploadButton, useFilePicker } from "../upload/upload-button.tsx";
import { DeviceSetup } from "./device-setup.tsx";
import classes from "./devices.module.css";
import { type DeviceSystem, detectSystem, deviceSystems } from "./systems.ts";
import { findObstacle, readOwnAddressId } from "./this-device.ts";

export function MyDevicePage({ me }: { readonly me: MeView | undefined }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const { data, error } = useApi("GET /api/v1/me/addresses");
  const picker = useFilePicker(me, () => navigate("/"));
  const [chosenSystem, setChosenSystem] = useState<DeviceSystem>();
  const [chosenQueue, setChosenQueue] = useState<string>();
  const [listsSystems, setListsSystems] = useState(false);
  const [isOverruled, setOverruled] = useState(false);
  if (error && !data) return <UnreachableNotice />;
  if (!data || !me) return <Skeleton h={420} />;
  const { queues, addresses } = data;
  const ownAddress = addresses.find(({ id }) => id === readOwnAddressId());
  const queue = chooseQueue(queues, chosenQueue ?? ownAddress?.queue);
  const system = chosenSystem ?? detectSystem(navigator);
  const isThisDevice = system === detectSystem(navigator);
  const obstacle = isThisDevice && !isOverruled && !ownAddress ? findObstacle(data) : undefined;
  const otherDeviceLink = (
    <Button
      variant="subtle"
      px="xs"
      aria-expanded={listsSystems}
      onClick={() => setListsSystems(!listsSystems)}
    >
      {say("adding.another")}
    </Button>
  );
  const showsSteps = system !== undefined && queue !== undefined && obstacle === undefined;
  return (
    <WithDevices addresses={addresses}>
      {picker.field}
      {showsSteps ? (
        <DeviceSetup
          key={`${system} ${queue.name}`}
          {...{ me, system, queue, addresses, isThisDevice, otherDeviceLink }}
          uploadButton={<UploadButton choice={picker} />}
          queueChoice={
            queues.length > 1 && (
              <SelectField
                label={say("adding.queue")}
                data={queues.map(({ name, title }) => ({ value: name, label: title }))}
                value={queue.name}
                change={setChosenQueue}
              />
            )
          }
        />
      ) : (
        <Stack align="flex-start">
          <Title order={1} size="h3">
            {say("adding.title")}
          </Title>
          <Text>{say(queue ? `adding.upload.${obstacle ?? "unknown"}` : "portal.printers.none")}</Text>
          <UploadButton choice={picker} size="lg" />
          <Group gap={0}>
            {queue && otherDeviceLink}
            {queue && obstacle === "shared" && system && (
              <Button variant="subtle" px="xs" onClick={() => setOverruled(true)}>
                {say("adding.anyway")}
              </Button>
            )}
          </Group>
        </Stack>
      )}
      {listsSystems && (
        <SystemChoice
          choose={(chosen) => {
            setChosenSystem(chosen);
            setListsSystems(false);
          }}
        />
      )}
      <ProofDialog />
    </WithDevices>
  );
}

/** Puts the person's devices and the small window's offer beside the steps, or below them. */
function WithDevices({ addresses, children }: PropsWithChildren<Pick<MyAddressesView, "addresses">>) {
  return (
    <div className={classes.columns} data-wide>
      <Stack component="section">{children}</Stack>
      <Stack gap="xl">
        <RegisteredDevices addresses={addresses} />
        <SmallWindowOffer />
      </Stack>
    </div>
  );
}

const chooseQueue = (queues: MyAddressesView["queues"], wanted: string | undefined) =>
  queues.find(({ name }) => name === wanted) ?? queues.find((each) => each.default) ?? queues[0];

function SystemChoice({ choose }: { readonly choose: (system: DeviceSystem) => void }) {
  const { say } = useWords();
  return (
    <Group gap="xs">
      {deviceSystems.map((system) => (
        <Button key={system} variant="default" onClick={() => choose(system)}>
          {say(`trust.${system}`)}
        </Button>
      ))}
    </Group>
  );
}

function openSmallWindow(): void {
  const { width, height } = smallWindowSize;
  window.open(smallWindowPath, "quoin-window", `popup,width=${width},height=${height}`);
}

function SmallWindowOffer() {
  const { say, charges } = useWords();
  return (
    <Stack gap="sm" align="flex-start" className={classes.desktop}>
      <Title order={2} size="h5">
        {say(charges ? "window.offer" : "window.offer.free")}
      </Title>
      <Hint>{say(charges ? "window.offer.what" : "window.offer.free.what")}</Hint>
      <Button
        variant="default"
        leftSection={<IconDeviceDesktop size={18} aria-hidden />}
        onClick={openSmallWindow}
      >
        {say("window.open")}
      </Button>
    </Stack>
  );
}

function RegisteredDevices({ addresses }: Pick<MyAddressesView, "addresses">) {
  const { say, when } = useWords();
  const { mutate, error } = useApiAction(
    "DELETE /api/v1/me/addresses/{address}",
    (address: string) => ({ params: { address } }),
    { refetch: "awaited" },
  );
  if (addresses.length === 0) return null;
  return (
    <Stack gap="sm">
      <Title order={2} size="h5">
        {say("adding.devices")}
      </Title>
      <SteadyRows>
        {addresses.map(({ id, queue, device, createdAt }) => (
          <Group key={id} justify="space-between" wrap="nowrap">
            <div style={{ minWidth: 0 }}>
              <Text lineClamp={1}>{device ?? say("adding.office")}</Text>
              <Hint>{`${queue} · ${when(createdAt)}`}</Hint>
            </div>
            <Button variant="subtle" flex="none" onClick={() => mutate(id)}>
              {say("adding.remove")}
            </Button>
          </Group>
        ))}
      </SteadyRows>
      <ProblemNotice error={error} />
    </Stack>
  );
}
