// The driver for usb: printers plugged into this box. They are driven like raw TCP printers, and identified
// by their IEEE 1284 device id.
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Clock } from "#runtime/clock.ts";
import { createUnreachableFault, printerFault } from "#runtime/faults.ts";
import type { PrinterDevice } from "../driver-interface.ts";
import { createRawDevice } from "../raw/raw.ts";
import { RawPrinterPort } from "../raw/raw-port.ts";
import { abilitiesFromDeviceId, type DeviceId, needsDriver, readDeviceId } from "./usb-id.ts";
import { openDevice } from "./usb-stream.ts";

/** The directories where Linux's `usblp` driver exposes printers. */
export interface UsbPlaces {
  readonly devices: string;
  readonly classes: string;
}
const linuxUsbPlaces: UsbPlaces = { devices: "/dev/usb", classes: "/sys/class/usbmisc" };

/** Matches the path in a usb: URI, which always has the Linux form. */
const usbPathPattern = /^\/dev\/usb\/(lp\d{1,3})$/;
/** Says whether a path has the form `/dev/usb/lp0`. */
export const isUsbPath = (text: string): boolean => usbPathPattern.test(text);

/**
 * Device numbers can change at boot and differ between boxes, so a printer with a serial number is identified
 * by that.
 */
const serialQueryPattern = /^\?serial=([\w.-]{1,64})(?:&color=(?:yes|no))?$/;
/** Says whether a query is empty or names only a serial number and whether the printer has colour. */
export const isUsbQuery = (text: string): boolean =>
  /^(?:\?color=(?:yes|no))?$/.test(text) || serialQueryPattern.test(text);

/**
 * Reads a sysfs attribute; undefined if it is missing or empty. The kernel cached it when the printer was
 * plugged in, so this does not block.
 */
function readSysfs(file: string): string | undefined {
  try {
    return readFileSync(file, "utf8").trim() || undefined;
  } catch {
    return undefined;
  }
}

function deviceIdOf(name: string, { classes }: UsbPlaces): DeviceId | undefined {
  const text = readSysfs(`${classes}/${name}/device/ieee1284_id`);
  return text === undefined ? undefined : readDeviceId(text);
}

/**
 * The USB serial number. `device` is a symlink to the printer interface, so `..` resolves to the USB device
 * above it.
 */
const serialOf = (name: string, { classes }: UsbPlaces): string | undefined =>
  readSysfs(`${classes}/${name}/device/../serial`);

function listDeviceNames({ devices }: UsbPlaces): readonly string[] {
  try {
    return readdirSync(devices)
      .filter((name) => isUsbPath(`/dev/usb/${name}`))
      .toSorted();
  } catch {
    return []; // Linux creates the folder only when a printer is plugged in
  }
}

/**
 * Finds the device name (such as lp0) for a URI; undefined if no printer with its serial number is plugged
 * in.
 */
function findDeviceName(
  { pathname: uriPath, search }: Pick<URL, "pathname" | "search">,
  places: UsbPlaces,
): string | undefined {
  const serial = serialQueryPattern.exec(search)?.[1];
  return serial === undefined
    ? usbPathPattern.exec(uriPath)?.[1]
    : listDeviceNames(places).find((name) => serialOf(name, places) === serial);
}

/** Says whether the USB printer at this URI works only with its maker's driver. */
export function isHostBased(uri: string, places = linuxUsbPlaces): boolean {
  const url = new URL(uri);
  const name = url.protocol === "usb:" ? findDeviceName(url, places) : undefined;
  const id = name === undefined ? undefined : deviceIdOf(name, places);
  return id !== undefined && needsDriver(id);
}

/**
 * Creates the device for a usb: address. It looks for the printer at each connection, and fails for one that
 * needs its maker's driver.
 */
export function createUsbPrinter(
  url: URL,
  {
    clock,
    usb = linuxUsbPlaces,
    format,
  }: { readonly clock: Clock; readonly usb?: UsbPlaces; readonly format?: string },
): PrinterDevice {
  let lastDeviceId: string | undefined;
  const port: RawPrinterPort = new RawPrinterPort(
    async (signal) => {
      const name = findDeviceName(url, usb);
      if (name === undefined)
        throw createUnreachableFault("no printer with this serial number is plugged in");
      const id = deviceIdOf(name, usb);
      if (id && needsDriver(id))
        throw printerFault(
          `${id.model} takes ${id.commands.join(", ")} only`,
          "never",
          "printer-needs-driver",
        );
      // A different printer is plugged in now, so forget what the previous one reported.
      if (id && JSON.stringify(id) !== lastDeviceId) {
        lastDeviceId = JSON.stringify(id);
        port.able = undefined;
        port.talks = undefined;
        port.firstCount = undefined;
        port.assumed = abilitiesFromDeviceId(id);
      }
      return openDevice(path.join(usb.devices, name), clock, signal);
    },
    clock,
    { isSole: true, format },
  );
  return createRawDevice(port);
}

export interface PluggedInPrinter {
  readonly name: string;
  readonly uri: string;
  readonly model?: string;
}

/** Plugged-in printers that work without their maker's driver. */
export function pluggedInPrinters(places = linuxUsbPlaces): PluggedInPrinter[] {
  return listDeviceNames(places).flatMap((name): PluggedInPrinter[] => {
    const devicePath = `/dev/usb/${name}`;
    const id = deviceIdOf(name, places);
    const search = `?serial=${serialOf(name, places) ?? ""}`;
    if (id && needsDriver(id)) return [];
    return [
      {
        name: id?.model || devicePath,
        uri: `usb:${devicePath}${isUsbQuery(search) ? search : ""}`,
        ...(id?.model ? { model: id.model } : {}),
      },
    ];
  });
}
