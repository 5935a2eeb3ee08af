// The driver for usb: printers, on a cable of this box. They are spoken to like raw TCP printers, and identify themselves beforehand.
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault, unreachable } from "../../../runtime/faults.ts";
import type { PrinterDevice } from "./contract.ts";
import { createPrinterAt } from "./raw.ts";
import { RawLine } from "./raw-line.ts";
import { abilitiesById, type DeviceId, needsDriver, readDeviceId } from "./usb-id.ts";
import { openDevice } from "./usb-line.ts";

/** Paths where Linux shows the printers of its driver `usblp`. */
export interface UsbPlaces {
  readonly devices: string;
  readonly classes: string;
}
const linux: UsbPlaces = { devices: "/dev/usb", classes: "/sys/class/usbmisc" };

/** Path of a USB printer in an address, always as on Linux. */
const pathname = /^\/dev\/usb\/(lp\d{1,3})$/;
/** Says whether a path has the form `/dev/usb/lp0`. */
export const isUsbPath = (text: string): boolean => pathname.test(text);

/** Numbers change hands when a box starts, and each box has its own: a printer with a serial number is known by that, wherever it is plugged in. */
const query = /^\?serial=([\w.-]{1,64})$/;
/** Says whether a query is empty or names only a serial number. */
export const isUsbQuery = (text: string): boolean => text === "" || query.test(text);

/** The kernel asked when it was plugged in and remembers the answer, so nothing waits here. undefined: nothing is there, or it told nothing. */
function toldBy(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8").trim() || undefined;
  } catch {
    return undefined;
  }
}

function deviceIdOf(name: string, { classes }: UsbPlaces): DeviceId | undefined {
  const told = toldBy(`${classes}/${name}/device/ieee1284_id`);
  return told === undefined ? undefined : readDeviceId(told);
}

/** Serial number of the whole device, whose printing interface `device` is: a link, so the system resolves the way up. */
const serialOf = (name: string, { classes }: UsbPlaces): string | undefined =>
  toldBy(`${classes}/${name}/device/../serial`);

function namesIn({ devices }: UsbPlaces): readonly string[] {
  try {
    return readdirSync(devices)
      .filter((name) => isUsbPath(`/dev/usb/${name}`))
      .toSorted();
  } catch {
    return []; // Linux makes the folder with the first printer
  }
}

/** undefined: the one with this serial number is not plugged in. */
function nameOf(
  { pathname: at, search }: Pick<URL, "pathname" | "search">,
  places: UsbPlaces,
): string | undefined {
  const serial = query.exec(search)?.[1];
  return serial === undefined
    ? pathname.exec(at)?.[1]
    : namesIn(places).find((name) => serialOf(name, places) === serial);
}

/** Says whether the printer there understands only its maker's driver. */
export function isHostBased(uri: string, places = linux): boolean {
  const at = new URL(uri);
  const name = at.protocol === "usb:" ? nameOf(at, places) : undefined;
  const id = name === undefined ? undefined : deviceIdOf(name, places);
  return id !== undefined && needsDriver(id);
}

/** Creates the device for a usb: address. It looks for the printer at each connection, and fails for one that needs its maker's driver. */
export function createUsbPrinter(
  at: URL,
  { clock, usb = linux }: { readonly clock: Clock; readonly usb?: UsbPlaces },
): PrinterDevice {
  let known: string | undefined;
  const line: RawLine = new RawLine(
    async (signal) => {
      const name = nameOf(at, usb);
      if (name === undefined) throw unreachable("no printer with this serial number is plugged in");
      const id = deviceIdOf(name, usb);
      if (id && needsDriver(id))
        throw new Fault("printer-failed", `${id.model} takes ${id.commands.join(", ")} only`, {
          retry: "never",
          trouble: "printer-needs-driver",
        });
      // Another one is plugged in there by now: what the last one said is not this one's.
      if (id && JSON.stringify(id) !== known) {
        known = JSON.stringify(id);
        line.able = undefined;
        line.talks = undefined;
        line.firstCount = undefined;
        line.believed = abilitiesById(id);
      }
      return openDevice(path.join(usb.devices, name), clock, signal);
    },
    clock,
    { isSole: true },
  );
  return createPrinterAt(line);
}

export interface PluggedInPrinter {
  readonly name: string;
  readonly uri: string;
  readonly model?: string;
}

/** Plugged-in printers that work without their maker's driver. */
export function pluggedInPrinters(places = linux): PluggedInPrinter[] {
  return namesIn(places).flatMap((name): PluggedInPrinter[] => {
    const at = `/dev/usb/${name}`;
    const id = deviceIdOf(name, places);
    const search = `?serial=${serialOf(name, places) ?? ""}`;
    if (id && needsDriver(id)) return [];
    return [
      {
        name: id?.model || at,
        uri: `usb:${at}${isUsbQuery(search) ? search : ""}`,
        ...(id?.model ? { model: id.model } : {}),
      },
    ];
  });
}
