// Runs all devices of a box: opens the configured ones, keeps them open, and reports their input and their
// conditions.

import { BlockList } from "node:net";
import { type CardRules, parseCardNumber } from "./card-number.ts";
import type { CashReports } from "./cash.ts";
import type { CardPayReports, VendingReports } from "./cashless.ts";
import { SupervisedDevice } from "./device-loop.ts";
import {
  findUnusedDevices,
  findUnusedPcscReaders,
  type PlacedDevice,
  type UnusedDevice,
} from "./discovery.ts";
import type { DispenserReports } from "./dispenser.ts";
import type { DeviceCondition, Driver, DriverReports, Timers, Transport } from "./driver-interface.ts";
import type { DropReason } from "./drop-reason.ts";
import type { Transports } from "./locate.ts";
import type { PadKey } from "./pad-key.ts";
import { type CoinLine, surveyCoinLine } from "./payments/cctalk/survey.ts";
import type { Plan, PlannedDevice } from "./plan.ts";
import { listDrivers } from "./registry.ts";
import type { ClosedAddresses } from "./transport/closed-addresses.ts";
import type { SimulatedHand } from "./transport/hand.ts";
import { type Hid, loadHid } from "./transport/hid.ts";
import { openIoModule } from "./transport/io-module.ts";
import { openNetwork } from "./transport/network.ts";
import { createPcsc } from "./transport/pcsc/pcsc.ts";
import type { FoundPort } from "./transport/port.ts";
import { resolveDevicePath } from "./transport/port-path.ts";
import { loadSerial, type Serial } from "./transport/serial.ts";

/**
 * Callbacks for input from devices; each receives the device's name. Card numbers and key presses must go
 * only to the terminal: never log them.
 */
export interface DeviceEvents {
  /**
   * Offers a card reader's raw text before it is converted to a card number. Return true to consume the text,
   * as the box does while it is learning how that reader formats card numbers.
   */
  text?(device: string, text: string): boolean;
  /** Reports a card. Resolves when the terminal has handled it. */
  card(device: string, number: string): Promise<void>;
  key(device: string, key: PadKey): Promise<void>;
  dropped(device: string, reason: DropReason): void;
  /**
   * Calls `show` with a display's current text, then with every change. Returns a function that unsubscribes.
   */
  lines?(device: string, show: (lines: readonly [string, string]) => void): () => void;
  changed(condition: DeviceCondition): void;
  /** If absent, payment devices cannot be opened. */
  readonly payments?: PaymentReceivers;
}

/** Returns the callbacks for a payment device, by the device's name. */
export interface PaymentReceivers {
  cash(device: string): Omit<CashReports, "lost">;
  cardTerminal(device: string): Omit<CardPayReports, "lost">;
  vending(device: string): Omit<VendingReports, "lost">;
  dispenser(device: string): Omit<DispenserReports, "lost">;
}

export interface DevicesParts {
  readonly plan: Plan;
  readonly timers: Timers;
  readonly events: DeviceEvents;
  /** Addresses that network devices must not be opened at; no restriction if absent. */
  readonly closed?: ClosedAddresses;
  /** pcscd's socket, where it is not the usual one. */
  readonly pcscSocket?: string | undefined;
  /** Lets tests inject fake hardware. */
  readonly transports?: Transports;
}

export interface Devices {
  /**
   * Opens and closes devices to match a new list of configured devices. Those whose settings are unchanged
   * stay open.
   */
  change(plan: Plan): Promise<void>;
  conditions(): readonly DeviceCondition[];
  /** Returns the controls of a simulated device, or undefined if the device is real or unknown. */
  hand(device: string): SimulatedHand | undefined;
  /**
   * Lists plugged-in devices that fit a driver but are not configured. Transports that are unavailable on
   * this machine are skipped.
   */
  unused(): Promise<readonly UnusedDevice[]>;
  /** Asks which coin devices are on the serial line of an unused device. Throws DeviceFault. */
  surveyCoinLine(unused: UnusedDevice): Promise<CoinLine | undefined>;
  close(): Promise<void>;
}

/**
 * Builds the callbacks through which a device reports payments. Only those for the device's own kind of
 * payment work; the others throw if called.
 */
function buildPaymentReports(
  { name, driver: { kind } }: PlannedDevice,
  payments: PaymentReceivers | undefined,
): Pick<DriverReports, "cash" | "card-terminal" | "vending" | "dispenser"> {
  const lost = (): void => undefined;
  const none = (): never => {
    throw new Error(`${name} is no device for payments`);
  };
  const cash =
    payments && kind === "cash"
      ? payments.cash(name)
      : { position: none, taken: none, backAsked: none, ready: none };
  const cards = payments && kind === "card-terminal" ? payments.cardTerminal(name) : { ready: none };
  const vending =
    payments && kind === "vending"
      ? payments.vending(name)
      : { ready: none, asked: none, awaitsOutcome: none, ended: none };
  const dispenser =
    payments && kind === "dispenser" ? payments.dispenser(name) : { ready: none, stocked: none };
  return {
    cash: { ...cash, lost },
    "card-terminal": { ...cards, lost },
    vending: { ...vending, lost },
    dispenser: { ...dispenser, lost },
  };
}

/**
 * Starts the devices. Never throws: a device that fails to open shows that in its condition, and is retried.
 */
export function startDevices({
  plan: initialPlan,
  timers,
  events,
  closed = noClosedAddresses,
  pcscSocket,
  transports = nativeTransports(timers, closed, pcscSocket),
}: DevicesParts): Devices {
  let plan = initialPlan;
  const supervised = new Map(plan.devices.map((planned) => [planned.name, supervise(planned)]));

  function supervise(planned: PlannedDevice): SupervisedDevice {
    const { name } = planned;
    return new SupervisedDevice({
      planned,
      transports,
      timers,
      changed: events.changed,
      reports: {
        reader: {
          read: (text, rules) => handleReaderText(events, name, text, rules),
          drop: (reason) => events.dropped(name, reason),
          lost: () => undefined,
        },
        keypad: { key: (key) => events.key(name, key) },
        display: { follow: (show) => events.lines?.(name, show) ?? (() => undefined) },
        ...buildPaymentReports(planned, events.payments),
      },
    });
  }

  return {
    change: async (next) => {
      const before = new Map(plan.devices.map(({ name, settings }) => [name, JSON.stringify(settings)]));
      const after = new Map(next.devices.map(({ name, settings }) => [name, JSON.stringify(settings)]));
      plan = next;
      const removed = [...supervised].filter(([name]) => before.get(name) !== after.get(name));
      for (const [name] of removed) supervised.delete(name);
      // Close old devices first, because a new device may use one of their ports.
      await Promise.all(removed.map(([, device]) => device.close()));
      for (const planned of next.devices)
        if (!supervised.has(planned.name)) supervised.set(planned.name, supervise(planned));
    },
    conditions: () => [...supervised.values()].map(({ condition }) => condition),
    hand: (device) =>
      plan.devices.find(({ name }) => name === device)?.driver.over === "hand"
        ? supervised.get(device)?.hand
        : undefined,
    unused: () => findUnused(transports, plan),
    surveyCoinLine: async ({ found: { path } }) => {
      const serial = await transports.serial();
      return surveyCoinLine(
        { open: (settings, onData) => serial.open(path, settings, onData, () => undefined) },
        timers,
      );
    },
    close: async () => {
      const closing = [...supervised.values()].map((device) => device.close());
      // Close PC/SC before waiting, because a device that is being searched for may be blocked on a hung
      // pcscd.
      transports.pcsc.close();
      await Promise.all(closing);
    },
  };
}

async function findUnused(transports: Transports, plan: Plan): Promise<readonly UnusedDevice[]> {
  const driversOver = (over: Transport): readonly Driver[] =>
    listDrivers({ simulated: false }).filter((driver) => driver.over === over);
  const onCables = (["serial", "hid"] as const).map(async (over) => {
    const found = await transports[over]()
      .then((transport): Promise<readonly FoundPort[]> => transport.devices())
      .catch(() => []);
    return findUnusedDevices(
      found,
      driversOver(over),
      await Promise.all(plan.devices.filter(({ driver }) => driver.over === over).map(resolvePort)),
    );
  });
  const atPcscd = driversOver("pcsc").map(async (driver) =>
    findUnusedPcscReaders(await transports.pcsc.devices().catch(() => []), driver, plan.devices),
  );
  return (await Promise.all([...onCables, ...atPcscd])).flat();
}

const noClosedAddresses: ClosedAddresses = () => new BlockList();

async function resolvePort(planned: PlannedDevice): Promise<PlacedDevice> {
  const { port } = planned.settings;
  const at = port === undefined ? undefined : await resolveDevicePath(port).catch(() => undefined);
  return at === undefined ? planned : { ...planned, at };
}

async function handleReaderText(
  events: DeviceEvents,
  device: string,
  text: string | undefined,
  rules: CardRules,
): Promise<DropReason | undefined> {
  const result = text === undefined ? { dropped: "unreadable" as const } : parseCardNumber(text, rules);
  const isSecret = "dropped" in result && result.dropped === "payment-card";
  if (text !== undefined && !isSecret && events.text?.(device, text)) return undefined;
  if ("number" in result) await events.card(device, result.number);
  else events.dropped(device, result.dropped);
  return "number" in result ? undefined : result.dropped;
}

/**
 * Returns the transports that use native libraries. Each library is loaded when a device first needs it. If
 * loading fails, it is tried again when that device is retried.
 */
function nativeTransports(
  timers: Timers,
  closed: ClosedAddresses,
  pcscSocket: string | undefined,
): Transports {
  let serial: Promise<Serial> | undefined;
  let hid: Promise<Hid> | undefined;
  return {
    pcsc: createPcsc(timers, { socket: pcscSocket }),
    network: openNetwork(closed),
    contacts: async (address) => openIoModule(address, closed),
    serial: () =>
      (serial ??= loadSerial(timers).catch((error: unknown) => {
        serial = undefined;
        throw error;
      })),
    hid: () =>
      (hid ??= loadHid().catch((error: unknown) => {
        hid = undefined;
        throw error;
      })),
  };
}
