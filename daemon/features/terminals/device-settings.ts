// Adds, changes and removes the devices of a terminal, which are entries in the settings of this box.

import type { Core } from "#core.ts";
import { type Actor, signatureOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { TerminalName } from "#domain/ids.ts";
import { buildDeviceNames } from "#domain/printers/device-name.ts";
import { isRefusal, notFound, type Refusal, refuse, refuseAsShared } from "#domain/refusal.ts";
import { changeSettings } from "#http/change-settings.ts";
import type { Call } from "#http/handler.ts";
import { checkOwn } from "#http/operator-scope.ts";
import { recallTerminalSettings } from "#settings/terminal-boxes.ts";
import type { Language } from "#words/index.ts";
import { refuseUnknownTerminal } from "./find-terminal.ts";
import type { readerRoutes } from "./routes/readers.ts";
import type { TerminalsContext } from "./service.ts";
import { checkSameBox } from "./site/split-terminal.ts";
import type { PluggedInDevice } from "./terminal-access.ts";

/** A terminal and its devices as written in the `terminals` setting. */
interface TerminalSetting {
  readonly name: string;
  readonly printers?: readonly string[];
  readonly devices?: readonly DeviceSetting[];
}

export interface DeviceSetting {
  readonly driver: string;
  readonly profile?: string;
  readonly address?: string;
  readonly options?: Readonly<Record<string, unknown>>;
}

export function readTerminalSettings({ settings }: Core): readonly TerminalSetting[] {
  const written = settings.writtenValue("terminals");
  return Array.isArray(written) ? written : [];
}

export interface DeviceChange {
  readonly terminal: TerminalName;
  readonly by: Actor;
  readonly language: Language;
}

/** Adds a device to a terminal in the settings. */
export const addTerminalDevice = async (
  core: Core,
  request: DeviceChange,
  device: DeviceSetting,
): Promise<{ readonly done: true } | Refusal> =>
  checkSameBox(core, request.terminal, core.box) ??
  changeDevices(core, request, (devices) => [...devices, device]);

/**
 * Copies a terminal's printers to its entry in this box's settings, whose list the next start applies again.
 * An entry that the operator's own file fixes stays as it is.
 */
export async function alignTerminalSetting(
  core: Core,
  request: DeviceChange,
  printers: readonly string[],
): Promise<void> {
  const own = readTerminalSettings(core).find(({ name }) => name === request.terminal);
  if (own?.devices?.length && `${own.printers}` !== `${printers}`)
    await changeDevices(core, request, (devices) => devices);
}

/** A site's administrator reaches only the devices of their own terminals, at their own boxes. */
export const checkOwnTerminal = (core: Core, name: TerminalName): Refusal | undefined =>
  core.scope?.includesBox(core.box) === false ? refuseAsShared() : checkOwn(core, { kind: "terminal", name });

async function changeDevices(
  core: Core,
  { terminal: name, by, language }: DeviceChange,
  change: (devices: readonly DeviceSetting[]) => readonly DeviceSetting[],
): Promise<{ readonly done: true } | Refusal> {
  const terminal = core.accounting.query({ name: "terminal", terminal: name });
  if (!terminal) return refuseUnknownTerminal(name);
  const shared = checkOwnTerminal(core, name);
  if (shared) return shared;
  const terminalSettings = readTerminalSettings(core);
  const own = terminalSettings.find((each) => each.name === name) ?? { name, printers: terminal.printers };
  // Save the terminal's current printers along with its devices. Otherwise the outdated list of printers in
  // the `terminals` setting would be applied to the terminal again.
  const changed = { ...own, printers: terminal.printers, devices: change(own.devices ?? []) };
  const others = terminalSettings.filter((each) => each !== own);
  // With its last device, the terminal leaves this box.
  const value = JSON.stringify(changed.devices.length > 0 ? [...others, changed] : others);
  return (
    (await changeSettings(core, { values: { terminals: value }, ...signatureOf(by) }, language)) ?? {
      done: true,
    }
  );
}

export function changeDevice(
  core: Core,
  request: DeviceChange & { readonly device: string },
  change: (device: DeviceSetting) => readonly DeviceSetting[],
): Promise<{ readonly done: true } | Refusal> | Refusal {
  const devices = readTerminalSettings(core).find(({ name }) => name === request.terminal)?.devices ?? [];
  const index = buildDeviceNames(devices).indexOf(request.device);
  if (index === -1) return notFound("device", request.device);
  return changeDevices(core, request, (before) =>
    before.flatMap((device, position) => (position === index ? change(device) : [device])),
  );
}

export type NewDevice = Call<(typeof readerRoutes)["POST /api/v1/terminals/{terminal}/devices"]>["body"];

/** Adds a device that a caller of the API describes. One with only an address is a reader on the network. */
export async function addRequestedDevice(
  core: TerminalsContext,
  request: DeviceChange,
  device: NewDevice,
): Promise<{ readonly done: true } | Refusal> {
  const driver = device.driver ?? (device.address === undefined ? undefined : "network-line");
  if (driver === undefined) return refuse("bad-input", { field: "driver" });
  // Except for PC/SC card readers, a `port` is a file path. Accept only one that the box has found, or the
  // request could make the box open a file of the caller's choice.
  if (device.port !== undefined && driver !== "pcsc" && !(await findUnused(core, device)))
    return refuse("bad-input", { field: "port" });
  if (core.scope && !(await isUnused(core, { ...device, driver }))) return refuseAsShared();
  return addTerminalDevice(core, request, { ...defined(device), driver });
}

/** A site's administrator takes no device from another terminal, and adds none over the network but a reader. */
async function isUnused(core: TerminalsContext, device: NewDevice): Promise<boolean> {
  if (device.address !== undefined) {
    const used = readTerminalSettings(core).flatMap(({ devices = [] }) => devices);
    return device.driver === "network-line" && !used.some(({ address }) => address === device.address);
  }
  return (await findUnused(core, device)) !== undefined;
}

/** Finds the unused, plugged-in device that a request names, if it may fit the request's driver. */
export async function findUnused(
  core: TerminalsContext,
  device: NewDevice,
): Promise<PluggedInDevice | undefined> {
  return (await core.terminals.unused()).find(
    (found) =>
      [found, ...(found.could ?? [])].some(({ driver }) => driver === device.driver) &&
      (["vendorId", "productId", "serialNumber", "port"] as const).every(
        (field) => found[field] === device[field],
      ),
  );
}

/** Gives a device a reader profile, or with `null` takes it away. */
export async function setDeviceProfile(
  core: Core,
  request: DeviceChange & { readonly device: string },
  profile: string | null,
): Promise<{ readonly done: true } | Refusal> {
  if (profile !== null && !Object.hasOwn(core.accounting.query({ name: "reader-profiles" }), profile))
    return notFound("reader-profile", profile);
  return changeDevice(core, request, ({ profile: _before, ...device }) => [
    profile === null ? device : { ...device, profile },
  ]);
}

/** Removes a reader profile, unless a device of any box uses it. */
export async function removeReaderProfile(
  core: Core,
  profile: string,
  by: Actor,
): Promise<{ readonly done: true } | Refusal> {
  const used = core.accounting
    .query({ name: "boxes" })
    .flatMap(({ id, removed }): TerminalSetting[] =>
      removed || id === core.box ? [] : recallTerminalSettings(core, id),
    )
    .concat(readTerminalSettings(core))
    .find(({ devices = [] }) => devices.some((device) => device.profile === profile));
  const removal = { removedKind: "reader-profile", removed: profile };
  if (used)
    return refuse("still-in-use", { ...removal, kind: "terminal", name: used.name, titles: used.name });
  const outcome = await core.accounting.execute({ name: "set-reader-profile", by, profile });
  return isRefusal(outcome) ? outcome : { done: true };
}
