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
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { SelectField } from "../../shared/select-field.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/drawer.tsx";
import { pluggedInDevicesQuery } from "./queries.ts";
import { TerminalForm } from "./terminal-form.tsx";

/** Returns the fields of a device that are stored in its terminal's settings. */
const toDeviceSettings = ({ driver, vendorId, productId, serialNumber, port }: PluggedInView) => ({
  driver,
  vendorId,
  productId,
  ...omitUndefined({ serialNumber, port }),
});

/**
 * Formats a device as "ACS ACR122U (072f:2200)", adding the port if two are alike. A reader that is not on
 * USB has only a name.
 */
function formatDevice({ name, vendorId, productId, port }: PluggedInView): string {
  if (name !== undefined && name === port) return name;
  const ids = port === undefined ? `${vendorId}:${productId}` : `${vendorId}:${productId}, ${port}`;
  return name === undefined ? ids : `${name} (${ids})`;
}

export function UnassignedDevices({ terminals }: { readonly terminals: readonly TerminalView[] }) {
  const { say } = useWords();
  const { data: devices = [] } = useQuery(pluggedInDevicesQuery);
  const [selected, setSelected] = useState<PluggedInView>();
  return (
    <>
      {devices.map((device) => (
        <DeviceOffer
          key={`${device.vendorId} ${device.productId} ${device.serialNumber} ${device.port}`}
          device={device}
          terminals={terminals}
          choose={setSelected}
        />
      ))}
      <Aside title={say("admin.plugged-in.use")} close={() => setSelected(undefined)}>
        {selected && (
          <Stack>
            {terminals.map(({ name }) => (
              <AssignDeviceButton
                key={name}
                device={selected}
                terminal={name}
                done={() => setSelected(undefined)}
              />
            ))}
            <Text>{say("admin.plugged-in.hint")}</Text>
            <TerminalForm device={selected} done={() => setSelected(undefined)} />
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
}

function DeviceOffer({ device: found, terminals, choose }: DeviceOfferProps) {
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
          {suggestedTerminal && <AssignDeviceButton device={device} terminal={suggestedTerminal.name} />}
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
  readonly done?: () => void;
}

function AssignDeviceButton({ device, terminal, done }: AssignDeviceButtonProps) {
  const { say } = useWords();
  const params = { terminal };
  const attach = useApiAction(
    "POST /api/v1/terminals/{terminal}/devices",
    () => ({ params, body: toDeviceSettings(device) }),
    () => done?.(),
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
