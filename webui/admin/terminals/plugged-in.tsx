// Offers plugged-in devices that no terminal uses, with what they seem to be: one click where there is one place for them, else a form.
import { Alert, Button, Group, Select, Stack, Text } from "@mantine/core";
import { IconPlugConnected } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PluggedInView } from "../../../daemon/features/terminals/routes/readers.ts";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import { pluggedInAsked } from "./queries.ts";
import { TerminalForm } from "./terminal-form.tsx";

/** Part of a device that its terminal's settings hold. */
const usedDevice = ({ driver, vendorId, productId, serialNumber, port }: PluggedInView) => ({
  driver,
  vendorId,
  productId,
  ...defined({ serialNumber, port }),
});

/** ACS ACR122U (072f:2200), with its socket where there are two. A reader that is not on USB has only a name. */
function labelOf({ name, vendorId, productId, port }: PluggedInView): string {
  if (name !== undefined && name === port) return name;
  const ids = port === undefined ? `${vendorId}:${productId}` : `${vendorId}:${productId}, ${port}`;
  return name === undefined ? ids : `${name} (${ids})`;
}

export function PluggedIn({ terminals }: { readonly terminals: readonly TerminalView[] }) {
  const { say } = useWords();
  const { data: devices = [] } = useQuery(pluggedInAsked);
  const [chosen, setChosen] = useState<PluggedInView>();
  return (
    <>
      {devices.map((device) => (
        <Offer
          key={`${device.vendorId} ${device.productId} ${device.serialNumber} ${device.port}`}
          device={device}
          terminals={terminals}
          choose={setChosen}
        />
      ))}
      <Aside
        title={say("admin.plugged-in.use")}
        opened={chosen !== undefined}
        close={() => setChosen(undefined)}
      >
        {chosen && (
          <Stack>
            {terminals.map(({ name }) => (
              <UseAt key={name} device={chosen} terminal={name} done={() => setChosen(undefined)} />
            ))}
            <Text>{say("admin.plugged-in.hint")}</Text>
            <TerminalForm device={chosen} done={() => setChosen(undefined)} />
          </Stack>
        )}
      </Aside>
    </>
  );
}

interface OfferProps {
  readonly device: PluggedInView;
  readonly terminals: readonly TerminalView[];
  readonly choose: (device: PluggedInView) => void;
}

function Offer({ device: found, terminals, choose }: OfferProps) {
  const { say } = useWords();
  // One that no driver knows may be something else than it seems to be.
  const [is, setIs] = useState(found.driver);
  const { could = [] } = found;
  const device = { ...found, ...could.find(({ driver }) => driver === is) };
  const { kind, known } = device;
  // Its place is clear where a single terminal has none of its kind.
  const without = terminals.filter((terminal) => !terminal.devices.some((other) => other.kind === kind));
  const [only] = without.length === 1 ? without : [];
  const told = { name: labelOf(device) };
  return (
    <Alert color={known ? "teal" : "gray"} icon={<IconPlugConnected aria-hidden />} mb="md">
      <Group justify="space-between">
        <Text>{say(known ? `admin.plugged-in.${kind}` : `admin.plugged-in.seems.${kind}`, told)}</Text>
        <Group gap="xs">
          {could.length > 1 && (
            <Select
              aria-label={say("admin.plugged-in.is")}
              data={could.map((other) => ({ value: other.driver, label: say(`device.${other.kind}`) }))}
              value={is}
              onChange={(driver) => driver !== null && setIs(driver)}
              allowDeselect={false}
              w={170}
            />
          )}
          {only && <UseAt device={device} terminal={only.name} />}
          <Button variant={only ? "default" : "filled"} onClick={() => choose(device)}>
            {say(only ? "admin.plugged-in.elsewhere" : "admin.plugged-in.use")}
          </Button>
        </Group>
      </Group>
    </Alert>
  );
}

interface UseAtProps {
  readonly device: PluggedInView;
  readonly terminal: string;
  readonly done?: () => void;
}

function UseAt({ device, terminal, done }: UseAtProps) {
  const { say } = useWords();
  const params = { terminal };
  const { mutate, error, isPending } = useAct(
    () => ask("POST /api/v1/terminals/{terminal}/devices", { params, body: usedDevice(device) }),
    () => done?.(),
  );
  return (
    <>
      <Button variant={device.known ? "filled" : "default"} loading={isPending} onClick={() => mutate()}>
        {say("admin.plugged-in.use.at", { terminal })}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}
