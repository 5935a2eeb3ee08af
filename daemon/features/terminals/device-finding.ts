// Builds the `quoin doctor` finding for a device that is not ready: its code, its details and its message.
import { isPaymentFault } from "../../../devices/index.ts";
import type { Key } from "../../words/en.ts";
import { fill, type Language } from "../../words/say.ts";
import type { PaymentKind } from "./routes/payment-options.ts";
import type { DeviceCondition } from "./terminal-access.ts";

export const deviceFacts = ({ name, problem, state, debianPackage = "" }: DeviceCondition) => ({
  name,
  problem: problem ?? state,
  package: debianPackage,
});

/** Describes a device's condition with the sentence that `quoin doctor` uses. */
export const describeDeviceCondition = (device: DeviceCondition, language: Language): string =>
  fill(language, `doctor.${deviceFindingCode(device)}` as Key, deviceFacts(device));

/** Describes a payment device's fault and its remedy. The device is called by its kind. */
export function describePaymentFault(device: DeviceCondition, kind: PaymentKind, language: Language): string {
  if (device.state === "absent")
    return fill(language, device.fault ? "payment-device.absent" : "payment-device.starting", {});
  const facts = { ...deviceFacts(device), name: fill(language, `payment-device.kind.${kind}`, {}) };
  const key = `doctor.${deviceFindingCode(device)}`;
  return [key, `${key}.remedy`].map((each) => fill(language, each as Key, facts)).join(" ");
}

export function deviceFindingCode({ state, fault, debianPackage }: DeviceCondition): string {
  if (state === "absent") return "device-absent";
  if (debianPackage !== undefined) return "device-package";
  if (fault === "profile-missing") return "device-profile";
  if (fault === "cards-empty" || fault === "card-lost" || isPaymentFault(fault)) return `device-${fault}`;
  if (fault?.startsWith("reader-") || fault?.startsWith("pcscd-")) return `device-${fault}`;
  if (fault === "ambiguous") return "device-ambiguous";
  if (fault === "not-allowed") return "device-not-allowed";
  return fault === "library-missing" ? "device-library" : "device-failed";
}
