// The site's printers and copiers, as devices whose meters are read.
import type { Copier } from "./copier.ts";
import { copierMeterName } from "./meter-reading.ts";
import { deviceOf, type Printer, type SnmpReader } from "./printing.ts";

export interface MeteredDevice {
  /** The name that its readings carry. */
  readonly name: string;
  readonly title: string;
  /** Empty if it has no network address of its own. Printers with one host are one machine. */
  readonly host: string;
  readonly snmp?: SnmpReader | undefined;
}

/** `localhost` is a cable or a print server on a box. */
export const toOwnHost = (address: string): string =>
  address === "localhost" || address.startsWith("simulated:") ? "" : address.toLowerCase();

/** Lists every printer, and every copier that is none of them. */
export function listMeteredDevices(
  printers: readonly Printer[],
  copiers: readonly Copier[],
): MeteredDevice[] {
  // A printer behind a print server is reached at the address of the copier that is the same machine.
  const addresses = new Map(copiers.map(({ printer, address }) => [printer, toOwnHost(address)]));
  const devices = printers.map((printer) => {
    const { name, title = name, snmp } = printer;
    // Its own SNMP user goes only to the address for which it was typed.
    const host = (snmp ? "" : addresses.get(name)) || toOwnHost(deviceOf(printer));
    return { name, title, host, snmp };
  });
  const hosts = new Set(["", ...devices.map(({ host }) => host)]);
  const alone = copiers.filter(
    ({ printer, address }) => printer === undefined && !hosts.has(toOwnHost(address)),
  );
  return [
    ...devices,
    ...alone.map(({ name, title = name, address }) => ({
      name: copierMeterName(name),
      title,
      host: toOwnHost(address),
    })),
  ];
}
