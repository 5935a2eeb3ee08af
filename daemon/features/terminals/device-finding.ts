// Builds the `quoin doctor` finding for a device that is not ready: its code, its details and its message.
import { nameDeviceInFull } from "#words/printing/device-names.ts";
import { fill, type Language } from "#words/say.ts";
import type { DeviceCondition } from "./terminal-access.ts";

export const deviceFacts = (device: DeviceCondition, language: Language) => ({
  name: nameDeviceInFull(language, device),
  problem: device.problem ?? device.state,
  package: device.debianPackage ?? "",
});

/** Describes a device's fault and its remedy, for the device's own record. */
export function describeDeviceFault(device: DeviceCondition, language: Language): string {
  if (device.state === "absent")
    return fill(language, device.fault ? "payment-device.absent" : "payment-device.starting", {});
  const key = `doctor.${deviceFindingCode(device)}` as const;
  const facts = deviceFacts(device, language);
  return `${fill(language, key, facts)} ${fill(language, `${key}.remedy`, facts)}`;
}

export function deviceFindingCode({ state, fault = "broken", debianPackage }: DeviceCondition) {
  if (state === "absent") return "device-absent";
  if (debianPackage !== undefined) return "device-package";
  if (fault === "profile-missing") return "device-profile";
  if (fault === "library-missing") return "device-library";
  if (fault === "broken" || fault === "gone" || fault === "absent") return "device-failed";
  return `device-${fault}` as const;
}
