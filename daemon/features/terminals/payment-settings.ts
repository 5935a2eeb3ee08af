// Translates between a payment device in the settings, which names a driver, and the API, which names a kind.
import { z } from "zod";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { TerminalName } from "#domain/ids.ts";
import { currencyUnit } from "#domain/money/money.ts";
import { buildDeviceNames } from "#domain/printers/device-name.ts";
import {
  buildPaymentOptions,
  type PaymentDeviceView,
  type PaymentKind,
  type PaymentOptions,
} from "./routes/payment-options.ts";

export const driverOfKind: Readonly<Record<PaymentKind, string>> = {
  cash: "cctalk",
  "card-terminal": "mdb-card-terminal",
  vending: "mdb-vending",
  dispenser: "card-dispenser",
};

interface PaymentDriver {
  readonly kind: PaymentKind;
  /** The options that the API may set. */
  readonly options: readonly (keyof PaymentOptions)[];
}

export const paymentDrivers: ReadonlyMap<string, PaymentDriver> = new Map<string, PaymentDriver>([
  [
    "cctalk",
    {
      kind: "cash",
      options: ["acceptor", "validator", "validatorCheck", "coins", "notes", "refused", "hoppers", "country"],
    },
  ],
  ["mdb-card-terminal", { kind: "card-terminal", options: ["cardMs"] }],
  ["mdb-vending", { kind: "vending", options: [] }],
  [
    "card-dispenser",
    { kind: "dispenser", options: ["price", "reader", "give", "given", "empty", "emptyWhen"] },
  ],
  ["simulated-coins", { kind: "cash", options: ["refused"] }],
  ["simulated-dispenser", { kind: "dispenser", options: ["price"] }],
]);

type WrittenOptions = Readonly<Record<string, unknown>>;

const toWritten = buildPaymentOptions(z.number().transform((amount) => amount / currencyUnit));
const fromWritten = buildPaymentOptions(
  z.number().transform((amount) => Math.round(amount * currencyUnit)),
).strip();

/** Applies changes to the options in the settings. An empty list or text is the default, and is left out. */
export function mergeOptions(
  written: WrittenOptions | undefined,
  changes: PaymentOptions = {},
): WrittenOptions {
  const isEmpty = (value: unknown): boolean => value === "" || (Array.isArray(value) && value.length === 0);
  const merged = Object.entries({ ...written, ...toWritten.parse(changes) });
  return Object.fromEntries(merged.filter(([, value]) => !isEmpty(value)));
}

/** The settings may name a hopper by its address alone. */
function readOptions({ hoppers, ...others }: WrittenOptions): PaymentOptions {
  const listed = Array.isArray(hoppers)
    ? hoppers.map((hopper) => (typeof hopper === "number" ? { address: hopper } : hopper))
    : undefined;
  return fromWritten.safeParse({ ...others, ...defined({ hoppers: listed }) }).data ?? {};
}

interface PaymentSetting extends Omit<PaymentDeviceView, "takes" | "gives"> {
  /** The device's name within its terminal. */
  readonly name: string;
  readonly driver: string;
}

export function listPaymentSettings({ config }: Core, terminal: TerminalName): readonly PaymentSetting[] {
  const devices = config.terminals.find(({ name }) => name === terminal)?.devices ?? [];
  const names = buildDeviceNames(devices);
  return devices.flatMap(({ driver, address, options }, index) => {
    const kind = paymentDrivers.get(driver)?.kind;
    if (!kind) return [];
    const name = names[index] ?? driver;
    const simulated = driver !== driverOfKind[kind];
    return [{ name, driver, kind, simulated, options: readOptions(options), ...defined({ address }) }];
  });
}
