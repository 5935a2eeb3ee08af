// Lists plugged-in devices that no terminal uses, each with its probable kind. If only one terminal fits a
// device, one click assigns the device to it; otherwise a form opens.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconPlugConnected } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PluggedInView } from "../../../daemon/features/terminals/routes/readers.ts";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { useFields } from "../../shared/fields.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/drawer.tsx";
import { formatDevice, toNewDevice } from "./device-names.ts";
import { pluggedInDevicesQuery } from "./queries.ts";
import { TerminalForm } from "./terminal-form.tsx";

interface Props {
  readonly terminals: readonly TerminalView[];
  /** Opens a terminal's panel, where a payment device that was just added is tried. */
  readonly show: (terminal: string) => void;
}

export function UnassignedDevices({ terminals, show }: Props) {
  const { say } = useWords();
  const devices = useQuery(pluggedInDevicesQuery).data?.devices ?? [];
  const [selected, setSelected] = useState<PluggedInView>();
  const done = (device: PluggedInView, terminal: string): void => {
    setSelected(undefined);
    if (toNewDevice(device).kind) show(terminal);
  };
  return (
    <>
      {devices.map((device) => (
        <DeviceOffer
          key={`${device.vendorId} ${device.productId} ${device.serialNumber} ${device.port}`}
          device={device}
          terminals={terminals}
          choose={setSelected}
          done={done}
        />
      ))}
      <Aside title={say("admin.plugged-in.use")} close={() => setSelected(undefined)}>
        {selected && (
          <Stack>
            {terminals.map(({ name }) => (
              <AssignDeviceButton key={name} device={selected} terminal={name} done={done} />
            ))}
            <Text>{say("admin.plugged-in.hint")}</Text>
            <TerminalForm device={selected} done={(name) => done(selected, name)} />
          </Stack>
        )}
      </Aside>
    </>
  );
}

interface DeviceOfferProps {
  readonly device: PluggedInView;
  readonly terminals: readonly TerminalView[];
  readonly choose: (device: PluggedInView) => void;
  readonly done: AssignDeviceButtonProps["done"];
}

function DeviceOffer({ device: found, terminals, choose, done }: DeviceOfferProps) {
  const { say } = useWords();
  // If no driver recognises the device, the suggested driver is only a guess, so the administrator can pick
  // another.
  const form = useFields({ selectedDriver: found.driver });
  const { selectedDriver } = form.values;
  const { could = [] } = found;
  const device = { ...found, ...could.find(({ driver }) => driver === selectedDriver) };
  const { kind, known } = device;
  // If exactly one terminal lacks a device of this kind, suggest that terminal.
  const candidates = terminals.filter((terminal) => !terminal.devices.some((other) => other.kind === kind));
  const [suggestedTerminal] = candidates.length === 1 ? candidates : [];
  const labelValues = { name: formatDevice(device) };
  return (
    <Alert color={known ? "teal" : "gray"} icon={<IconPlugConnected aria-hidden />} mb="md">
      <Group justify="space-between">
        <Text>{say(known ? `admin.plugged-in.${kind}` : `admin.plugged-in.seems.${kind}`, labelValues)}</Text>
        <Group gap="xs">
          {could.length > 1 && (
            <SelectField
              aria-label={say("admin.plugged-in.is")}
              data={could.map((other) => ({ value: other.driver, label: say(`device.${other.kind}`) }))}
              {...form.bind("selectedDriver")}
              w={170}
            />
          )}
          {suggestedTerminal && (
            <AssignDeviceButton device={device} terminal={suggestedTerminal.name} done={done} />
          )}
          <Button variant={suggestedTerminal ? "default" : "filled"} onClick={() => choose(device)}>
            {say(suggestedTerminal ? "admin.plugged-in.elsewhere" : "admin.plugged-in.use")}
          </Button>
        </Group>
      </Group>
    </Alert>
  );
}

interface AssignDeviceButtonProps {
  readonly device: PluggedInView;
  readonly terminal: string;
  readonly done: (device: PluggedInView, terminal: string) => void;
}

function AssignDeviceButton({ device, terminal, done }: AssignDeviceButtonProps) {
  const { say } = useWords();
  const params = { terminal };
  const attach = useApiAction(
    "POST /api/v1/terminals/{terminal}/devices",
    () => ({ params, body: toNewDevice(device) }),
    () => done(device, terminal),
  );
  return (
    <>
      <ActionButton action={attach} variant={device.known ? "filled" : "default"}>
        {say("admin.plugged-in.use.at", { terminal })}
      </ActionButton>
      <ProblemNotice error={attach.error} />
    </>
  );
}
