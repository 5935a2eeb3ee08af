// Runs devices on a manual clock and records everything that they report.
import { BlockList } from "node:net";
import {
  type DeviceCondition,
  type DeviceSettings,
  type DropReason,
  planDevices,
  startDevices,
} from "#devices/index.ts";
import type { Transports } from "#devices/locate.ts";
import { openIoModule } from "#devices/transport/io-module.ts";
import { openNetwork } from "#devices/transport/network.ts";
import { createPcsc } from "#devices/transport/pcsc/pcsc.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { HidBus } from "#test/fakes/devices/hid-bus.ts";

export interface DeviceRecord {
  readonly cards: [device: string, number: string][];
  readonly keys: [device: string, key: string][];
  readonly dropped: [device: string, why: DropReason][];
  readonly conditions: DeviceCondition[];
}

/** Resolves after all pending promise callbacks have run. */
export const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export const hidSettings = (driver: string, more: Partial<DeviceSettings> = {}): DeviceSettings => ({
  driver,
  options: {},
  ...more,
});

export function watchDevices(
  settingsByName: Readonly<Record<string, DeviceSettings>>,
  transports: Partial<Transports> = {},
) {
  const clock = new ManualClock();
  const bus = new HidBus();
  const record: DeviceRecord = { cards: [], keys: [], dropped: [], conditions: [] };
  const plan = planDevices(
    Object.entries(settingsByName).map(([name, settings]) => ({ name, settings })),
    { simulated: true },
  );
  if (plan.problems.length > 0) throw new Error(plan.problems.map(({ sentence }) => sentence).join("\n"));
  const devices = startDevices({
    plan,
    timers: clock,
    events: {
      card: async (device, number) => void record.cards.push([device, number]),
      key: async (device, key) => void record.keys.push([device, key]),
      dropped: (device, why) => void record.dropped.push([device, why]),
      changed: (condition) => void record.conditions.push(condition),
    },
    transports: {
      serial: () => Promise.reject(new Error("no serial line here")),
      hid: async () => bus,
      pcsc: createPcsc(clock, { socket: "/nonexistent", usbDevices: "/nonexistent" }),
      network: openNetwork(() => new BlockList()),
      contacts: async (address) => openIoModule(address, () => new BlockList()),
      ...transports,
    },
  });
  /** Advances the clock in small steps, so that promises settle between timers. */
  const pass = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= 50) {
      clock.advance(Math.min(50, left));
      await flushPromises();
    }
  };
  const states = (): string[] =>
    record.conditions.map(({ state, fault }) => (fault ? `${state}:${fault.code}` : state));
  return { clock, bus, devices, reported: record, pass, states };
}
