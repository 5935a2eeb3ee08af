// Finds the devices that stay allowed to send without TLS when a box is updated to a release that demands it.
import { isIP } from "node:net";
import { coerceBoolean } from "#config/index.ts";
import type { Core } from "#core.ts";
import { fileLayerOf } from "#domain/boxes/stored-settings.ts";
import { isLoopback, parseAddress } from "#runtime/network/client-address.ts";

/**
 * Returns those that printed by plain IPP lately, and the scanners and relays that mail to this box, unless it refused
 * them. A whole network of relays is not allowed.
 */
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
  const relays = tookPlainMail ? config.mailToPrint.trustedRelays : [];
  const addresses = [
    ...(tookPlainIpp ? ippSenders : []),
    ...scanners.flatMap(({ address, mail }) => (mail && address) || []),
    ...relays.flatMap((relay) => parseAddress(relay.replace(/^([\d.]+)\/32$|\/128$/, "$1")) ?? []),
  ];
  return addresses.filter((address) => isIP(address) !== 0 && !isLoopback(address));
}
