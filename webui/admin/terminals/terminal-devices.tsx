// Lists a terminal's devices with their state and last activity. Card numbers are never shown.
import { Button, Group, Stack, Text, Title } from "@mantine/core";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { useFields } from "../../shared/fields.ts";
import { Form, FormFoot, TextField } from "../../shared/form.tsx";
import { Hint, ProblemNotice, StatusBadge } from "../../shared/states.tsx";
import type { Tone } from "../../shared/theme.ts";
import { useWords } from "../../shared/words.tsx";
import { formatDeviceKind } from "../printers/printer-words.ts";
import { AddPaymentDevice } from "./add-payment-device.tsx";
import { shortDeviceNameOf } from "./device-names.ts";
import { PaymentDevice } from "./payment-device.tsx";
import { ReaderProfile } from "./reader-profile.tsx";

const tones: Readonly<Record<TerminalView["devices"][number]["state"], Tone>> = {
  ready: "ready",
  absent: "cutoff",
  failed: "needs",
};

export function TerminalDevices({ terminal }: { readonly terminal: TerminalView }) {
  const { say, date } = useWords();
  return (
    <Stack mt="xl" component="section" gap="sm">
      <Title order={2} size="h4">
        {say("admin.terminal.devices")}
      </Title>
      {terminal.devices.length === 0 && <Text>{say("admin.terminal.devices.none")}</Text>}
      {terminal.devices.map(
        ({ name, kind, state, sentence, changedAt, heardAt, droppedAt, droppedAs, profile, payment }) => (
          <Stack key={name} gap={2}>
            <Group gap="xs">
              <Text fw={550}>{formatDeviceKind({ say }, kind)}</Text>
              <StatusBadge tone={tones[state]}>{say(`device.${state}`)}</StatusBadge>
            </Group>
            <Hint style={{ overflowWrap: "anywhere" }}>
              {[
                payment?.simulated ? say("payment-device.simulated") : payment ? payment.address : name,
                changedAt === undefined
                  ? undefined
                  : say("admin.terminal.device.since", { at: date(changedAt) }),
              ]
                .filter((part) => part !== undefined)
                .join(" · ")}
            </Hint>
            {sentence !== undefined && <Text size="sm">{sentence}</Text>}
            {payment ? (
              <PaymentDevice
                terminal={terminal}
                device={shortDeviceNameOf(name)}
                payment={payment}
                isReady={state === "ready"}
              />
            ) : (
              <Text size="sm">
                {heardAt === undefined
                  ? say("admin.terminal.device.silent")
                  : say("admin.terminal.device.heard", { at: date(heardAt) })}
              </Text>
            )}
            {droppedAt !== undefined && (
              <Text size="sm">{say(droppedTextKeyOf(droppedAs), { at: date(droppedAt) })}</Text>
            )}
            {kind === "reader" && (
              <ReaderProfile terminal={terminal.name} device={shortDeviceNameOf(name)} profile={profile} />
            )}
            <RemoveDeviceButton terminal={terminal.name} device={shortDeviceNameOf(name)} />
          </Stack>
        ),
      )}
      <AddPaymentDevice key={terminal.name} terminal={terminal} />
      <NetworkReaderForm terminal={terminal.name} />
    </Stack>
  );
}

const droppedTextKeyOf = (reason: TerminalView["devices"][number]["droppedAs"]) =>
  reason === "random-number" || reason === "no-number"
    ? (`admin.terminal.device.dropped.${reason}` as const)
    : "admin.terminal.device.dropped";

function RemoveDeviceButton({ terminal, device }: { readonly terminal: string; readonly device: string }) {
  const { say } = useWords();
  const params = { terminal, device };
  const remove = useApiAction("DELETE /api/v1/terminals/{terminal}/devices/{device}", { params });
  return (
    <>
      <ProblemNotice error={remove.error} />
      <Group>
        <ActionButton action={remove} variant="subtle" color="red" size="compact-sm">
          {say("admin.reader.remove")}
        </ActionButton>
      </Group>
    </>
  );
}

function NetworkReaderForm({ terminal }: { readonly terminal: string }) {
  const { say } = useWords();
  const form = useFields({ address: undefined as string | undefined });
  const { address } = form.values;
  const add = useApiAction(
    "POST /api/v1/terminals/{terminal}/devices",
    (readerAddress: string) => ({ params: { terminal }, body: { address: readerAddress.trim() } }),
    () => form.setValues({ address: undefined }),
  );
  if (address === undefined)
    return (
      <Group>
        <Button variant="default" onClick={() => form.setValues({ address: "" })}>
          {say("admin.reader.network")}
        </Button>
      </Group>
    );
  return (
    <Form action={add} onSubmit={() => add.mutate(address)} gap="xs">
      <TextField
        label={say("admin.reader.address")}
        description={say("admin.reader.address.hint")}
        placeholder="10.0.0.9:4001"
        {...form.bind("address")}
        value={address}
        autoComplete="off"
        spellCheck={false}
        required
        withAsterisk={false}
        data-autofocus
      />
      <FormFoot label={say("admin.reader.network")} />
    </Form>
  );
}
