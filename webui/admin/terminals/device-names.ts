// How the console names a terminal's devices, to people and to the box.

import type { PluggedInView } from "#features/terminals/routes/readers.ts";
import type { SiteDevice, SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import type { Words } from "#shared/languages/words.tsx";
import { paymentKinds } from "#words/choices.ts";
import { defined } from "#words/defined.ts";

/** Returns the fields with which a plugged-in device is added to a terminal. */
export const toNewDevice = ({ driver, kind, vendorId, productId, serialNumber, port }: PluggedInView) => ({
  driver,
  vendorId,
  productId,
  ...defined({ serialNumber, port, kind: paymentKinds.find((each) => each === kind) }),
});

/** Returns the part of a request that sends it on to the box of a device or of a terminal. */
export const atBoxOf = ({ box }: { readonly box?: string }) => ({ query: defined({ box }) });

const tones = { ready: "ready", absent: "cutoff", failed: "needs", unknown: "unknown" } as const;

export const describeDevice = ({ say }: Words, { state }: Pick<SiteDevice, "state">) => ({
  tone: tones[state],
  label: say(`device.${state}`),
});

/** Strips the terminal from a device's full name: hall/keyboard-wedge becomes keyboard-wedge. */
const shortDeviceNameOf = (name: string): string => name.slice(name.indexOf("/") + 1);

/** Returns the parts of a request that name a device. */
export const addressDevice = (terminal: SiteTerminal, device: SiteDevice) => ({
  params: { terminal: terminal.name, device: shortDeviceNameOf(device.name) },
  ...atBoxOf(device),
});
export type DeviceAddress = ReturnType<typeof addressDevice>;

export const listReaders = ({ devices }: SiteTerminal): string[] =>
  devices.filter(({ kind }) => kind === "reader").map(({ name }) => shortDeviceNameOf(name));
