// Finds the devices that stay allowed to send without TLS when a box is updated to a release that demands it.
import { isIP } from "node:net";
import { coerceBoolean } from "#config/index.ts";
import type { Core } from "#core.ts";
import { fileLayerOf } from "#domain/boxes/stored-settings.ts";
import { isLoopback } from "#runtime/network/client-address.ts";

/** Returns those that printed by plain IPP lately and the scanners that mail to this box, unless it refused them. */
export function listInheritedDevices(
  { accounting, box, config, sharedSettings: { state } }: Core,
  ippSenders: readonly string[],
): string[] {
  // The state keeps a retired setting, also one that a file set.
  const readRetired = (name: string): unknown =>
    coerceBoolean((state.find(fileLayerOf(box), name) ?? state.resolve(box, name))?.value);
  const tookPlainIpp = readRetired("listen.plainIpp") !== false;
  const tookPlainMail =
    config.mailToPrint.listen !== undefined && readRetired("mailToPrint.onlyEncrypted") !== true;
  const scanners = tookPlainMail ? (accounting.query({ name: "scanning" })?.scanners ?? []) : [];
  const addresses = [
    ...(tookPlainIpp ? ippSenders : []),
    ...scanners.flatMap(({ address, mail }) => (mail && address) || []),
  ];
  return addresses.filter((address) => isIP(address) !== 0 && !isLoopback(address));
}
