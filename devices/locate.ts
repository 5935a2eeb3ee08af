// Opens the port that the settings describe: finds the hardware, and hands it over watched.
import { basename } from "node:path";
import type { Driver, LocatePorts, DeviceLocation, Timers } from "./contract.ts";
import { choose, meantPcscReaders } from "./discovery.ts";
import { type DeviceFault, deviceFault } from "./faults.ts";
import type { SimulatedHand } from "./transport/hand.ts";
import type { IoModule } from "./transport/io-module.ts";
import type { Hid } from "./transport/hid.ts";
import type { Network } from "./transport/network.ts";
import type { Pcsc } from "./transport/pcsc/pcsc.ts";
import { currentPath } from "./transport/port-path.ts";
import type { Serial } from "./transport/serial.ts";

/** Loaded when they are first needed; each throws DeviceFault library-missing. */
export interface Transports {
  serial(): Promise<Serial>;
  hid(): Promise<Hid>;
  readonly pcsc: Pcsc;
  readonly network: Network;
  contacts(address: string): Promise<IoModule>;
}

export interface LocatedDevice {
  readonly place: DeviceLocation;
  readonly driver: Driver;
  readonly transports: Transports;
  readonly timers: Timers;
  readonly hand: SimulatedHand;
  /** The device was lost, or its driver broke over what it sent. */
  readonly gone: (fault: DeviceFault) => void;
}

/** Creates, for each kind of transport, the function that finds this device's port. */
export function locator({ place, driver, transports, timers, hand, gone }: LocatedDevice): LocatePorts {
  const at = async (): Promise<string | undefined> =>
    place.port === undefined ? undefined : currentPath(place.port);
  return {
    serial: async () => {
      const serial = await transports.serial();
      const here = await at();
      // A port alone needs no look around, and so no udev.
      const path =
        here !== undefined && !hasIds(place)
          ? here
          : choose(await serial.devices(), place, driver.fits, here).path;
      return {
        open: (settings, heard) => serial.open(path, settings, guarded(heard, gone), gone),
        // Without udev a lasting name still tells the make: usb-OEM_TWN4_B1.09_NCF4.06_PRS1.04-if00.
        identify: async () =>
          (await serial.devices().catch(() => [])).find((found) => found.path === path) ?? {
            name: basename(place.port ?? ""),
          },
      };
    },
    hid: async () => {
      const hid = await transports.hid();
      const found = choose(await hid.devices(), place, driver.fits, await at());
      return {
        found,
        open: (heard) => {
          const settled = settling(timers);
          const take = guarded(heard, gone);
          return hid.open(
            found.path,
            (report) => {
              if (settled()) take(report);
            },
            gone,
          );
        },
      };
    },
    pcsc: async () => {
      const found = choose(meantPcscReaders(await transports.pcsc.devices(), place, driver.fits), place, []);
      return { found, open: () => transports.pcsc.open(found) };
    },
    network: async () => ({
      open: (heard) => transports.network.open(place.address ?? "", guarded(heard, gone), gone),
    }),
    contacts: async () => {
      const module = await transports.contacts(place.address ?? "");
      return { open: () => module };
    },
    hand: async () => hand.port,
  };
}

const hasIds = ({ vendorId, productId, serialNumber }: DeviceLocation): boolean =>
  vendorId !== undefined || productId !== undefined || serialNumber !== undefined;

/** A driver that breaks over some bytes loses its device, which is opened anew; the box lives. */
const guarded =
  (heard: (bytes: Uint8Array) => void, gone: (fault: DeviceFault) => void) =>
  (bytes: Uint8Array): void => {
    try {
      heard(bytes);
    } catch (error) {
      gone(deviceFault(error));
    }
  };

/**
 * Time for which input is dropped after opening: hidraw delivers what was typed while nothing had it open in front of the next card. The
 * end waits for a pause, or half a number would count as another one.
 */
export const settleMs = 200;
/** A card that is being typed when that time is over is dropped to its end: half a number is another number. */
export const quietMs = 100;
/** A device that is never quiet is listened to all the same. */
export const settleMostMs = 2_000;

/** Answers, at each report, whether it may be heard. */
export function settling(timers: Timers): () => boolean {
  const opened = timers.monotonic();
  let last = opened;
  let settled = false;
  return () => {
    const now = timers.monotonic();
    settled ||= (now - opened >= settleMs && now - last >= quietMs) || now - opened >= settleMostMs;
    last = now;
    return settled;
  };
}
