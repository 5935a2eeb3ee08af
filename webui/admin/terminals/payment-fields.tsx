// The fields for the options of each kind of payment device.

import { Button, Checkbox, Group, NumberInput, Stack, TextInput } from "@mantine/core";
import { useState } from "react";
import type { PaymentDeviceView, PaymentOptions } from "#features/terminals/routes/payment-options.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import type { Bound } from "#shared/forms/form.tsx";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { defined } from "#words/defined.ts";
import { formatAmount, readAmount } from "#words/format.ts";
import { AdvancedSection } from "../parts/frame/advanced.tsx";

interface OptionsProps {
  readonly options: PaymentOptions;
  readonly set: (changes: PaymentOptions) => void;
}

interface Props extends OptionsProps {
  /** The device as it was before the form was opened. */
  readonly device: Pick<PaymentDeviceView, "kind" | "simulated" | "takes" | "options">;
  /** The names of the terminal's card readers. */
  readonly readers: readonly string[];
}

type Hopper = NonNullable<PaymentOptions["hoppers"]>[number];
const hopperAddresses = [3, 4, 5, 6, 7, 8, 9, 10];

export function PaymentFields(props: Props) {
  const { say } = useWords();
  const { device, options, set } = props;
  if (device.kind === "cash") return <CoinFields {...props} />;
  if (device.kind === "dispenser") return <DispenserFields {...props} />;
  if (device.kind === "vending") return undefined;
  return (
    <WholeNumber
      label={say("payment-device.card-seconds")}
      min={5}
      max={300}
      value={(options.cardMs ?? 60_000) / 1_000}
      change={(seconds) => set({ cardMs: seconds * 1_000 })}
    />
  );
}

function CoinFields({ device, options, set }: Props) {
  const { say, money } = useWords();
  const { refused = [] } = options;
  const values = [...new Set([...device.takes, ...(device.options.refused ?? [])])].sort((a, b) => a - b);
  return (
    <>
      {values.length > 0 && (
        <Checkbox.Group
          label={say("payment-device.accepted")}
          value={values.filter((value) => !refused.includes(value)).map(String)}
          onChange={(ticked) => set({ refused: values.filter((value) => !ticked.includes(String(value))) })}
        >
          <Group mt="xs">
            {values.map((value) => (
              <Checkbox key={value} value={String(value)} label={money(value)} />
            ))}
          </Group>
        </Checkbox.Group>
      )}
      {!device.simulated && (
        <>
          <Hoppers options={options} set={set} />
          <AdvancedSection>
            <CoinLineFields options={options} set={set} />
          </AdvancedSection>
        </>
      )}
    </>
  );
}

function Hoppers({ options: { hoppers = [] }, set }: OptionsProps) {
  const { say } = useWords();
  const free = hopperAddresses.find((address) => !hoppers.some((hopper) => hopper.address === address));
  return (
    <>
      {hoppers.map(({ coin, ...hopper }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two may have one address while it is typed
        <Stack key={`${index} ${hopper.address}`} gap={4} align="flex-start">
          <MoneyInput
            label={say("payment-device.hopper.coin", { address: hopper.address })}
            description={say("payment-device.hopper.coin.hint")}
            first={coin}
            onAmount={(amount) =>
              set({ hoppers: hoppers.with(index, { ...hopper, ...defined({ coin: amount }) }) })
            }
          />
          <Button
            variant="subtle"
            size="compact-sm"
            onClick={() => set({ hoppers: hoppers.toSpliced(index, 1) })}
          >
            {say("payment-device.hopper.remove", { address: hopper.address })}
          </Button>
        </Stack>
      ))}
      {free !== undefined && (
        <Group>
          <Button variant="default" onClick={() => set({ hoppers: [...hoppers, { address: free }] })}>
            {say("payment-device.hopper.add")}
          </Button>
        </Group>
      )}
    </>
  );
}

export function CoinLineFields({ options, set }: OptionsProps) {
  const { say } = useWords();
  const { hoppers = [] } = options;
  return (
    <>
      <WholeNumber
        label={say("payment-device.acceptor")}
        description={say("payment-device.bus-address.hint", { usual: 2 })}
        max={255}
        value={options.acceptor ?? 2}
        change={(acceptor) => set({ acceptor })}
      />
      <WholeNumber
        label={say("payment-device.validator")}
        description={say("payment-device.bus-address.hint", { usual: 40 })}
        max={255}
        value={options.validator ?? 0}
        change={(validator) => set({ validator })}
      />
      <CheckboxField
        label={say("payment-device.validator.sum")}
        value={options.validatorCheck === "sum"}
        change={(isSum) => set({ validatorCheck: isSum ? "sum" : "crc" })}
      />
      {hoppers.map((hopper, index) => (
        <HopperWiring
          // biome-ignore lint/suspicious/noArrayIndexKey: the address changes while it is typed
          key={`${index} of ${hoppers.length}`}
          value={hopper}
          change={(changed) => set({ hoppers: hoppers.with(index, changed) })}
        />
      ))}
      {(["coins", "notes"] as const).map((name) => (
        <ValuesByPosition
          key={name}
          label={say(`payment-device.${name}`)}
          value={options[name] ?? []}
          change={(values) => set({ [name]: values })}
        />
      ))}
      <TextInput
        label={say("payment-device.country")}
        maxLength={2}
        value={options.country ?? ""}
        onChange={(event) => set({ country: event.currentTarget.value.toUpperCase() })}
      />
    </>
  );
}

function HopperWiring({ value, change }: Bound<Hopper>) {
  const { say, optionsOf } = useWords();
  const { key = "auto", ...withoutKey } = value;
  return (
    <Group grow align="flex-end">
      <WholeNumber
        label={say("payment-device.hopper.address")}
        min={2}
        max={255}
        value={value.address}
        change={(address) => change({ ...value, address })}
      />
      <NativeSelectField<typeof key>
        label={say("payment-device.hopper.key")}
        data={optionsOf("payment-device.hopper.key", ["auto", "serial", "cipher"])}
        value={key}
        change={(chosen) => change(chosen === "auto" ? withoutKey : { ...value, key: chosen })}
      />
    </Group>
  );
}

function ValuesByPosition({ label, value, change }: Bound<number[]> & { readonly label: string }) {
  const { say, language } = useWords();
  const [isMistyped, setMistyped] = useState(false);
  return (
    <TextInput
      label={label}
      description={say("payment-device.values.hint")}
      {...mistakeOf(isMistyped && say("page.amount.wrong"))}
      defaultValue={value.map((amount) => formatAmount(language, amount)).join(" ")}
      onChange={({ currentTarget: field }) => {
        const typed = field.value.split(/[ ;]+/).filter((each) => each !== "");
        const amounts = typed.flatMap((each) => readAmount(each) ?? []);
        setMistyped(amounts.length < typed.length);
        change(amounts);
      }}
    />
  );
}

function DispenserFields({ device, readers, options, set }: Props) {
  const { say } = useWords();
  const contacts = { give: options.give ?? 0, given: options.given ?? 0, empty: options.empty ?? 1 };
  return (
    <>
      <MoneyInput
        label={say("payment-device.price")}
        first={options.price}
        isPrice
        onAmount={(price) => set({ price: price ?? 0 })}
      />
      {!device.simulated && (
        <AdvancedSection>
          <NativeSelectField
            label={say("payment-device.reader")}
            data={[{ value: "", label: say("payment-device.reader.any") }, ...readers]}
            value={options.reader ?? ""}
            change={(reader) => set({ reader })}
          />
          {(["give", "given", "empty"] as const).map((name) => (
            <WholeNumber
              key={name}
              label={say(`payment-device.${name}`)}
              max={15}
              value={contacts[name]}
              change={(contact) => set({ [name]: contact })}
            />
          ))}
          <CheckboxField
            label={say("payment-device.empty.open")}
            value={options.emptyWhen === "open"}
            change={(opens) => set({ emptyWhen: opens ? "open" : "closed" })}
          />
        </AdvancedSection>
      )}
    </>
  );
}

interface WholeNumberProps extends Bound<number> {
  readonly label: string;
  readonly description?: string;
  readonly min?: number;
  readonly max: number;
}

function WholeNumber({ value, change, ...props }: WholeNumberProps) {
  return (
    <NumberInput
      {...props}
      allowDecimal={false}
      allowNegative={false}
      hideControls
      defaultValue={value}
      onChange={(typed) => change(Number(typed))}
    />
  );
}
