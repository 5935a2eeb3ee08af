// Runs all devices of a box: opens those that the settings name, keeps them open, and reports input and conditions.
import { BlockList } from "node:net";
import { type CardRules, readCard } from "./card-number.ts";
import type { CashReports } from "./cash.ts";
import type { CardPayReports, VendingReports } from "./cashless.ts";
import type { Condition, Driver, Reports, Timers, Transport } from "./contract.ts";
import type { DropReason } from "./drop-reason.ts";
import type { DispenserReports } from "./dispenser.ts";
import { type PlacedDevice, type UnusedDevice, unused, unusedPcscReaders } from "./discovery.ts";
import type { Transports } from "./locate.ts";
import type { PadKey } from "./pad-key.ts";
import type { Plan, PlannedDevice } from "./plan.ts";
import { driversOf } from "./registry.ts";
import { SupervisedDevice } from "./device-loop.ts";
import type { FoundPort } from "./transport/port.ts";
import type { SimulatedHand } from "./transport/hand.ts";
import { type Hid, loadHid } from "./transport/hid.ts";
import { openIoModule } from "./transport/io-module.ts";
import type { ClosedAddresses } from "./transport/closed-addresses.ts";
import { openNetwork } from "./transport/network.ts";
import { createPcsc } from "./transport/pcsc/pcsc.ts";
import { currentPath } from "./transport/port-path.ts";
import { loadSerial, type Serial } from "./transport/serial.ts";

/** Receivers of input, by the name of the device. Card numbers and keys are for the terminal alone: never log them. */
export interface DeviceEvents {
  /** Takes a reader's own text instead of the number that its rules make of it: its profile is being learnt. */
  text?(device: string, text: string): boolean;
  /** Resolves when the terminal has dealt with it. */
  card(device: string, number: string): Promise<void>;
  key(device: string, key: PadKey): Promise<void>;
  dropped(device: string, why: DropReason): void;
  /** Calls `show` with what a display shows now, then with every change. The answer ends it. */
  lines?(device: string, show: (lines: readonly [string, string]) => void): () => void;
  changed(condition: Condition): void;
  /** Absent: devices for payments do not open. */
  readonly payments?: PaymentReceivers;
}

/** Receivers of devices that pay or are paid, by the name of the device. */
export interface PaymentReceivers {
  cash(device: string): Omit<CashReports, "lost">;
  cardTerminal(device: string): Omit<CardPayReports, "lost">;
  vending(device: string): Omit<VendingReports, "lost">;
  dispenser(device: string): Omit<DispenserReports, "lost">;
}

export interface DevicesParts {
  readonly plan: Plan;
  readonly timers: Timers;
  readonly hearing: DeviceEvents;
  /** Addresses that no reader on the network has; absent: any may be one's. */
  readonly closed?: ClosedAddresses;
  /** pcscd's socket, where it is not the usual one. */
  readonly pcscSocket?: string | undefined;
  /** Tests hand in hardware of their own. */
  readonly transports?: Transports;
}

export interface Devices {
  /** Opens and closes devices until they are those of another plan. One that stays as it was is not touched. */
  change(plan: Plan): Promise<void>;
  conditions(): readonly Condition[];
  /** Controls of a simulated device; undefined: the device is real, or there is none of that name. */
  hand(device: string): SimulatedHand | undefined;
  /** Plugged in, fit for a driver, and named by no setting. What cannot be looked for on this machine is not there. */
  unused(): Promise<readonly UnusedDevice[]>;
  close(): Promise<void>;
}

/** Asks for a receiver only where the device is of that kind. */
function paymentsOf(
  { name, driver: { kind } }: PlannedDevice,
  payments: PaymentReceivers | undefined,
): Pick<Reports, "cash" | "card-terminal" | "vending" | "dispenser"> {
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

/** Starts the devices. Never throws: one that does not open has a condition, and is tried again. */
export function startDevices({
  plan: first,
  timers,
  hearing,
  closed = noneClosed,
  pcscSocket,
  transports = nativeTransports(timers, closed, pcscSocket),
}: DevicesParts): Devices {
  let plan = first;
  const supervised = new Map(plan.devices.map((planned) => [planned.name, supervise(planned)]));

  function supervise(planned: PlannedDevice): SupervisedDevice {
    const { name } = planned;
    return new SupervisedDevice({
      planned,
      transports,
      timers,
      changed: hearing.changed,
      reports: {
        reader: {
          read: (text, rules) => heard(hearing, name, text, rules),
          drop: (why) => hearing.dropped(name, why),
          lost: () => undefined,
        },
        keypad: { key: (key) => hearing.key(name, key) },
        display: { follow: (show) => hearing.lines?.(name, show) ?? (() => undefined) },
        ...paymentsOf(planned, hearing.payments),
      },
    });
  }

  return {
    change: async (next) => {
      const before = new Map(plan.devices.map(({ name, settings }) => [name, JSON.stringify(settings)]));
      const after = new Map(next.devices.map(({ name, settings }) => [name, JSON.stringify(settings)]));
      plan = next;
      const ended = [...supervised].filter(([name]) => before.get(name) !== after.get(name));
      for (const [name] of ended) supervised.delete(name);
      // The port of one may be that of another from now on.
      await Promise.all(ended.map(([, device]) => device.close()));
      for (const planned of next.devices)
        if (!supervised.has(planned.name)) supervised.set(planned.name, supervise(planned));
    },
    conditions: () => [...supervised.values()].map(({ condition }) => condition),
    hand: (device) =>
      plan.devices.find(({ name }) => name === device)?.driver.over === "hand"
        ? supervised.get(device)?.hand
        : undefined,
    unused: () => findUnused(transports, plan),
    close: async () => {
      const closing = [...supervised.values()].map((one) => one.close());
      // A device that is being looked for may wait for a pcscd that hangs.
      transports.pcsc.close();
      await Promise.all(closing);
    },
  };
}

async function findUnused(transports: Transports, plan: Plan): Promise<readonly UnusedDevice[]> {
  const driversOver = (over: Transport): readonly Driver[] =>
    driversOf({ simulated: false }).filter((driver) => driver.over === over);
  const onCables = (["serial", "hid"] as const).map(async (over) => {
    const found = await transports[over]()
      .then((transport): Promise<readonly FoundPort[]> => transport.devices())
      .catch(() => []);
    return unused(
      found,
      driversOver(over),
      await Promise.all(plan.devices.filter(({ driver }) => driver.over === over).map(placed)),
    );
  });
  const atPcscd = driversOver("pcsc").map(async (driver) =>
    unusedPcscReaders(await transports.pcsc.devices().catch(() => []), driver, plan.devices),
  );
  return (await Promise.all([...onCables, ...atPcscd])).flat();
}

const noneClosed: ClosedAddresses = () => new BlockList();

async function placed(planned: PlannedDevice): Promise<PlacedDevice> {
  const { port } = planned.settings;
  const at = port === undefined ? undefined : await currentPath(port).catch(() => undefined);
  return at === undefined ? planned : { ...planned, at };
}

async function heard(
  hearing: DeviceEvents,
  device: string,
  text: string | undefined,
  rules: CardRules,
): Promise<DropReason | undefined> {
  const read = text === undefined ? { dropped: "unreadable" as const } : readCard(text, rules);
  const isSecret = "dropped" in read && read.dropped === "payment-card";
  if (text !== undefined && !isSecret && hearing.text?.(device, text)) return undefined;
  if ("number" in read) await hearing.card(device, read.number);
  else hearing.dropped(device, read.dropped);
  return "number" in read ? undefined : read.dropped;
}

/** Native libraries, loaded by the first device that needs one; a failed loading is tried again with the device. */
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
