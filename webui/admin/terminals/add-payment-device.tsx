// Adds a payment device to a terminal: its kind, and one of the ports that the box finds.
import { Button, Group, Radio, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { PaymentKind, PaymentOptions } from "#features/terminals/routes/payment-options.ts";
import type { SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { useApiAction } from "#shared/actions.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { paymentKinds } from "#words/choices.ts";
import { defined } from "#words/defined.ts";
import { nameDevice } from "#words/printing/device-names.ts";
import { atBoxOf, listReaders, toNewDevice } from "./device-names.ts";
import { CoinLineFields, PaymentFields } from "./payment-fields.tsx";
import { pluggedInDevicesQuery } from "./queries.ts";
import { useBoxChoice } from "./terminal-box.tsx";

export function AddPaymentDevice({ terminal }: { readonly terminal: SiteTerminal }) {
  const { say, language } = useWords();
  const [kind, setKind] = useState<PaymentKind>();
  const missing = paymentKinds.filter((each) => !terminal.devices.some((device) => device.kind === each));
  const other = missing.find((each) => each !== "cash");
  if (kind === undefined)
    return (
      <Group gap="sm">
        {missing.includes("cash") && (
          <Button variant="default" onClick={() => setKind("cash")}>
            {say("payment-device.add.cash")}
          </Button>
        )}
        {other && (
          <Button variant="default" onClick={() => setKind(other)}>
            {say("payment-device.add")}
          </Button>
        )}
      </Group>
    );
  return (
    <Stack gap="sm">
      <Radio.Group
        label={say("payment-device.kind")}
        value={kind}
        onChange={(chosen) => setKind(missing.find((each) => each === chosen))}
      >
        <Stack gap="xs" mt="xs">
          {missing.map((each) => (
            <Radio
              key={each}
              value={each}
              label={nameDevice(language, { kind: each })}
              description={say(`payment-device.models.${each}`)}
            />
          ))}
        </Stack>
      </Radio.Group>
      <NewDeviceForm key={kind} terminal={terminal} kind={kind} close={() => setKind(undefined)} />
    </Stack>
  );
}

interface Connection {
  readonly label: string;
  readonly box?: string;
  readonly way: "cable" | "network" | "simulated";
  readonly body: Partial<ReturnType<typeof toNewDevice>>;
}

const simulatedDrivers: Partial<Record<PaymentKind, string>> = {
  cash: "simulated-coins",
  dispenser: "simulated-dispenser",
};

/** Lists where a device of this kind may be, the likeliest first. Undefined until the box has answered. */
export function useConnections(kind: PaymentKind, box?: string): readonly Connection[] | undefined {
  const { say } = useWords();
  const { data } = useQuery(pluggedInDevicesQuery);
  if (!data) return undefined;
  const connections = data.devices
    .filter((device) => box === undefined || device.box === box)
    .toSorted((a, b) => Number(b.kind === kind) - Number(a.kind === kind))
    .flatMap((device, index, all): Connection[] => {
      const fit = device.could?.find((each) => each.kind === kind);
      const { name = say("payment-device.adapter") } = device;
      const twins = all.slice(0, index).filter((other) => other.name === device.name).length;
      const label = twins > 0 ? `${name} (${twins + 1})` : name;
      return fit ? [{ ...device, label, way: "cable", body: toNewDevice({ ...device, ...fit }) }] : [];
    });
  if (kind === "dispenser") connections.push({ label: "Moxa ioLogik E1214", way: "network", body: {} });
  const driver = data.simulated && simulatedDrivers[kind];
  if (driver)
    connections.push({ label: say("payment-device.simulated"), way: "simulated", body: { driver } });
  return connections;
}

interface FormProps {
  readonly terminal: SiteTerminal;
  readonly kind: PaymentKind;
  readonly close: () => void;
}

function NewDeviceForm({ terminal, kind, close }: FormProps) {
  const { say } = useWords();
  const connections = useConnections(kind, terminal.box);
  const box = useBoxChoice(terminal);
  const form = useFields({ label: "", address: "", options: undefined as PaymentOptions | undefined });
  const { label, address, options } = form.values;
  const set = (changes: PaymentOptions): void => form.setValues({ options: { ...options, ...changes } });
  const chosen = connections?.find((each) => each.label === label) ?? connections?.[0];
  const isCoinLine = kind === "cash" && chosen?.way === "cable";
  const body = {
    ...chosen?.body,
    kind,
    ...defined({ options, address: chosen?.way === "network" ? address : undefined }),
  };
  const add = useApiAction(
    "POST /api/v1/terminals/{terminal}/devices",
    { params: { terminal: terminal.name }, ...atBoxOf({ ...box.query, ...chosen }), body },
    close,
  );
  return (
    <Form
      record={[terminal.name, kind]}
      action={add}
      isReady={chosen !== undefined && (chosen.way === "cable" || box.isReady)}
      gap="sm"
    >
      {chosen && chosen.way !== "cable" && box.field}
      {connections?.length === 0 && <Text size="sm">{say("payment-device.port.none")}</Text>}
      {connections && chosen && (
        <NativeSelectField
          label={say("payment-device.port")}
          data={connections.map((each) => each.label)}
          value={chosen.label}
          change={form.set("label")}
        />
      )}
      {chosen?.way === "network" && (
        <TextField
          label={say("payment-device.address")}
          placeholder="10.0.0.20"
          {...form.bind("address")}
          isVerbatim
          required
          withAsterisk={false}
        />
      )}
      {kind === "dispenser" && (
        <PaymentFields
          device={{ kind, simulated: chosen?.way === "simulated", takes: [], options: {} }}
          readers={listReaders(terminal)}
          options={options ?? {}}
          set={set}
        />
      )}
      {isCoinLine && (add.isError || options) && (
        <CheckboxField
          label={say("payment-device.by-hand")}
          value={options !== undefined}
          change={(isByHand) => form.setValues({ options: isByHand ? {} : undefined })}
        />
      )}
      {isCoinLine && options && <CoinLineFields options={options} set={set} />}
      {isCoinLine && add.isPending && <Hint role="status">{say("payment-device.searching")}</Hint>}
      <FormFoot label={say("payment-device.install")} cancel={close} />
    </Form>
  );
}
