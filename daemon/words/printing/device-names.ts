// Names a terminal's device by its kind, since its own name is that of its driver.

import { deviceKinds } from "#domain/printers/device-kinds.ts";
import { fill, type Language } from "../say.ts";

/** For example, `hall/serial-line-2` is "Card reader 2". */
export function nameDevice(
  language: Language,
  { kind, name = "" }: { readonly kind: string; readonly name?: string },
): string {
  const label = fill(language, `device.${deviceKinds.find((each) => each === kind) ?? "other"}`, {});
  const number = /\/.*-(\d+)$/.exec(name)?.[1];
  return label.charAt(0).toUpperCase() + label.slice(1) + (number ? ` ${number}` : "");
}

/** Adds the terminal: "Card reader 2 (hall)". */
export const nameDeviceInFull = (
  language: Language,
  device: { readonly kind: string; readonly name: string },
): string => `${nameDevice(language, device)} (${device.name.split("/")[0]})`;
