// Adds, changes and removes the devices of a terminal, which are entries in the settings of this box.
import type { Core } from "../../core.ts";
import { typedValue } from "../../../config/index.ts";
import { deviceNames } from "../../domain/device-name.ts";
import type { TerminalName } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Language } from "../../words/index.ts";
import { changeSettings } from "../../http/change-settings.ts";
import { noTerminal } from "./find-terminal.ts";

/** A terminal and its devices as the settings have them, written by a person. */
interface TerminalSetting {
  readonly name: string;
  readonly printers?: readonly string[];
  readonly devices?: readonly DeviceSetting[];
}

interface DeviceSetting {
  readonly driver: string;
  readonly profile?: string;
}

export function settingsOf({ settings }: Core): readonly TerminalSetting[] {
  const { text = "[]" } = settings.list().find(({ name }) => name === "terminals") ?? {};
  const written = typedValue("terminals", text);
  return Array.isArray(written) ? written : [];
}

interface DeviceChange {
  readonly terminal: TerminalName;
  readonly by: string;
  readonly language: Language;
}

/** Lets a terminal use a device that is plugged in. */
export const giveDevice = (
  deps: Core,
  asked: DeviceChange,
  device: DeviceSetting,
): Promise<{ readonly done: true } | Refusal> =>
  changeDevices(deps, asked, (devices) => [...devices, device]);

async function changeDevices(
  deps: Core,
  { terminal: name, by, language }: DeviceChange,
  change: (devices: readonly DeviceSetting[]) => readonly DeviceSetting[],
): Promise<{ readonly done: true } | Refusal> {
  const terminal = deps.accounting.query({ name: "terminal", terminal: name });
  if (!terminal) return noTerminal(name);
  const places = settingsOf(deps);
  const own = places.find((place) => place.name === name) ?? { name, printers: terminal.printers };
  // The settings name its printers, too: as they are now, or a change of its devices would bring former ones back.
  const changed = { ...own, printers: terminal.printers, devices: change(own.devices ?? []) };
  const value = JSON.stringify([...places.filter((place) => place !== own), changed]);
  return (await changeSettings(deps, { values: { terminals: value }, by }, language)) ?? { done: true };
}

export function changeDevice(
  deps: Core,
  asked: DeviceChange & { readonly device: string },
  change: (device: DeviceSetting) => readonly DeviceSetting[],
): Promise<{ readonly done: true } | Refusal> | Refusal {
  const devices = settingsOf(deps).find(({ name }) => name === asked.terminal)?.devices ?? [];
  const at = deviceNames(devices).indexOf(asked.device);
  if (at === -1) return refuse("no-such-thing", { kind: "device", name: asked.device });
  return changeDevices(deps, asked, (before) =>
    before.flatMap((device, place) => (place === at ? change(device) : [device])),
  );
}
