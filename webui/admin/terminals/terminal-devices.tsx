// Lists a terminal's devices with their state and last activity. Card numbers are never shown.
import { Alert, Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { SiteDevice, SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { nameDevice } from "#words/printing/device-names.ts";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { Section } from "../parts/frame/section.tsx";
import { AtMainBox, useIsElsewhere } from "../parts/main-box.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { placesQuery } from "../parts/queries.ts";
import { AddPaymentDevice } from "./add-payment-device.tsx";
import { addressDevice, describeDevice } from "./device-names.ts";
import { NetworkReaderForm } from "./network-reader.tsx";
import { PaymentDevice } from "./payment-device.tsx";
import { ReaderProfile } from "./reader-profile.tsx";
import { RemoveDevice } from "./remove-device.tsx";
import { TerminalBox, useBoxChoice, useBoxes, useDeviceAct } from "./terminal-box.tsx";

interface Props {
  readonly terminal: SiteTerminal;
}

export function TerminalDevices({ terminal }: Props) {
  const { say } = useWords();
  const act = useDeviceAct()(terminal.box);
  const box = useBoxChoice(terminal);
  return (
    <Section title={say("admin.terminal.devices")}>
      <TerminalBox terminal={terminal} />
      {terminal.devices.length === 0 && <Text>{say("admin.terminal.devices.none")}</Text>}
      <SteadyRows>
        {terminal.devices.map((device) => (
          <DeviceRecord key={`${device.box} ${device.name}`} terminal={terminal} device={device} />
        ))}
      </SteadyRows>
      <AtMainBox act={act}>
        <Allowed to="money.shown">
          <AddPaymentDevice terminal={terminal} />
        </Allowed>
        <NetworkReaderForm getTerminal={() => terminal.name} box={box} />
      </AtMainBox>
    </Section>
  );
}

/** Refresh interval while somebody waits for a device to start, or tries it. */
const trialPollMs = 1_500;

export function DeviceRecord({ terminal, device }: Props & { readonly device: SiteDevice }) {
  const words = useWords();
  const { say, when, language } = words;
  const { name, kind, state, sentence, detail, changedAt, heardAt, droppedAt, droppedAs, profile, payment } =
    device;
  const { tone, label } = describeDevice(words, device);
  useQuery({ ...placesQuery, refetchInterval: trialPollMs });
  const box = useBoxes().find(({ id }) => id === device.box);
  const [heardBefore] = useState(heardAt);
  const isElsewhere = useIsElsewhere()(useDeviceAct()(device.box));
  const mayChange =
    usePermissions()("equipment.change") && !terminal.shared && state !== "unknown" && !isElsewhere;
  const address = addressDevice(terminal, device);
  return (
    <Stack gap="xs">
      <Group gap="xs">
        <Text fw={550}>{nameDevice(language, device)}</Text>
        {terminal.split && <Text>{box?.name}</Text>}
        <StatusBadge tone={tone}>{label}</StatusBadge>
        {changedAt && <Hint>{say("admin.terminal.device.since", { at: when(changedAt) })}</Hint>}
      </Group>
      {payment?.simulated && <Hint>{say("payment-device.simulated")}</Hint>}
      {state !== "ready" && <Text size="sm">{sentence ?? say("devices.box-silent")}</Text>}
      {state === "ready" && (kind === "reader" || kind === "keypad" || kind === "card-terminal") && (
        <Alert role="status" color={heardAt === heardBefore ? "gray" : "teal"}>
          {say(`devices.trial.${heardAt === heardBefore ? kind : "passed"}`)}
        </Alert>
      )}
      {heardAt && <Text size="sm">{say("admin.terminal.device.heard", { at: when(heardAt) })}</Text>}
      {droppedAt && <Text size="sm">{say(droppedTextKeyOf(droppedAs), { at: when(droppedAt) })}</Text>}
      {mayChange && payment && <PaymentDevice terminal={terminal} device={address} payment={payment} />}
      {mayChange && kind === "reader" && <ReaderProfile device={address} profile={profile} />}
      <AdvancedSection>{[name, payment?.address, detail].filter(Boolean).join(" · ")}</AdvancedSection>
      {mayChange && <RemoveDevice terminal={terminal} device={device} />}
    </Stack>
  );
}

const droppedTextKeyOf = (reason: SiteDevice["droppedAs"]) =>
  reason === "random-number" || reason === "no-number"
    ? (`admin.terminal.device.dropped.${reason}` as const)
    : "admin.terminal.device.dropped";
