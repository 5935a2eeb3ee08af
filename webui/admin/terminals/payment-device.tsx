// Shows what a terminal's payment device takes and gives, with its trial and the form that changes it.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { PaymentDeviceView } from "#features/terminals/routes/payment-options.ts";
import type { SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { type DeviceAddress, listReaders } from "./device-names.ts";
import { PaymentFields } from "./payment-fields.tsx";

interface Props {
  readonly terminal: SiteTerminal;
  readonly device: DeviceAddress;
  readonly payment: PaymentDeviceView;
}

export function PaymentDevice(props: Props) {
  const { say, money } = useWords();
  const { kind, takes, gives, options, simulated } = props.payment;
  const [isEditing, setEditing] = useState(false);
  const trial = useApiAction("POST /api/v1/terminals/{terminal}/coin-trial", props.device);
  const list = (amounts: readonly number[]) => ({ values: amounts.map((each) => money(each)).join(" · ") });
  if (isEditing) return <ChangeForm {...props} close={() => setEditing(false)} />;
  return (
    <Stack gap="xs" my={4}>
      {takes.length > 0 && (
        <div>
          <Text size="sm">{say("payment-device.takes", list(takes))}</Text>
          <Text size="sm">
            {gives.length > 0 ? say("payment-device.gives", list(gives)) : say("payment-device.gives.none")}
          </Text>
        </div>
      )}
      {kind === "dispenser" && (
        <Text size="sm">{say("payment-device.sells", { price: money(options.price ?? 0) })}</Text>
      )}
      {(trial.isPending || trial.data) && (
        <Alert role="status" color={trial.data?.inserted ? "teal" : "gray"}>
          {trial.data?.sentence ?? say("payment-device.trial.insert")}
        </Alert>
      )}
      {trial.isPending && simulated && <SimulatedCoins {...props} />}
      <ProblemNotice error={trial.error} />
      <Group gap="xs">
        {takes.length > 0 && <ActionButton action={trial}>{say("payment-device.trial")}</ActionButton>}
        {kind !== "vending" && (
          <Button variant="default" disabled={trial.isPending} onClick={() => setEditing(true)}>
            {say("payment-device.edit")}
          </Button>
        )}
      </Group>
    </Stack>
  );
}

function SimulatedCoins({ terminal, device, payment }: Props) {
  const { money } = useWords();
  const insert = useApiAction("POST /api/v1/terminals/{terminal}/coins", (amount: number) => ({
    params: { terminal: terminal.name },
    query: device.query,
    body: { amount },
  }));
  return (
    <Group gap="xs">
      {payment.takes.map((value) => (
        <Button key={value} variant="default" size="compact-sm" onClick={() => insert.mutate(value)}>
          {money(value)}
        </Button>
      ))}
      <ProblemNotice error={insert.error} />
    </Group>
  );
}

function ChangeForm({ terminal, device, payment, close }: Props & { readonly close: () => void }) {
  const { say } = useWords();
  const form = useFields({ address: payment.address ?? "", options: payment.options });
  const { address, options } = form.values;
  const hasAddress = payment.address !== undefined;
  const save = useApiAction(
    "PATCH /api/v1/terminals/{terminal}/devices/{device}",
    { ...device, body: hasAddress ? { address, options } : { options } },
    close,
  );
  return (
    <Form record={[terminal.name, device]} action={save} gap="sm" my="xs">
      {hasAddress && <TextField label={say("payment-device.address")} {...form.bind("address")} isVerbatim />}
      <PaymentFields
        device={payment}
        readers={listReaders(terminal)}
        options={options}
        set={(changes) => form.setValues({ options: { ...options, ...changes } })}
      />
      <FormFoot label={say("payment-device.save")} cancel={close} />
    </Form>
  );
}
