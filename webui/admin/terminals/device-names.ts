// How the console names a terminal's devices, to people and to the box.
import type { PluggedInView } from "../../../daemon/features/terminals/routes/readers.ts";
import type { TerminalView } from "../../../daemon/features/terminals/routes/terminals.ts";
import { omitUndefined } from "../../shared/omit-undefined.ts";

export const paymentKinds = ["cash", "card-terminal", "vending", "dispenser"] as const;

/** Returns the fields with which a plugged-in device is added to a terminal. */
export const toNewDevice = ({ driver, kind, vendorId, productId, serialNumber, port }: PluggedInView) => ({
  driver,
  vendorId,
  productId,
  ...omitUndefined({ serialNumber, port, kind: paymentKinds.find((each) => each === kind) }),
});

/**
 * Formats a device as "ACS ACR122U (072f:2200)", adding the port if two are alike. A reader that is not on
 * USB has only a name.
 */
export function formatDevice({ name, vendorId, productId, port }: PluggedInView): string {
  if (name !== undefined && name === port) return name;
  const ids = port === undefined ? `${vendorId}:${productId}` : `${vendorId}:${productId}, ${port}`;
  return name === undefined ? ids : `${name} (${ids})`;
}

/** Strips the terminal from a device's full name: hall/keyboard-wedge becomes keyboard-wedge. */
export const shortDeviceNameOf = (name: string): string => name.slice(name.indexOf("/") + 1);

export const listReaders = ({ devices }: TerminalView): string[] =>
  devices.filter(({ kind }) => kind === "reader").map(({ name }) => shortDeviceNameOf(name));
