// Finds printers that are not set up yet: on a cable, announced on the network, answering SNMP there, or at an address that a person typed.
import type { Log } from "../../../runtime/log.ts";
import { pluggedInPrinters, type UsbPlaces } from "../drivers/usb.ts";
import { askAround } from "../snmp/network-search.ts";
import type { SnmpDeps } from "../snmp/line.ts";
import type { SnmpUser } from "../snmp/user.ts";
import { browse } from "./browse.ts";
import { loopback, type SearchedInterfaces } from "./interfaces.ts";
import { candidates, type ProbedAddress, probeAddress } from "./probe.ts";
import type { AnnouncedPrinter } from "./records.ts";
import { unannounced } from "./unannounced.ts";

export interface Discovery {
  /** Printers on a cable of this box; sends nothing beyond this machine. */
  pluggedIn(): Promise<readonly AnnouncedPrinter[]>;
  /** Printers on a cable and those that announce themselves on the searched interfaces. */
  announced(): Promise<readonly AnnouncedPrinter[]>;
  /** The same and those that answer SNMP alone. Takes some seconds; two callers at once share one search. */
  around(): Promise<readonly AnnouncedPrinter[]>;
  /** undefined: this is no address. */
  at(typed: string): Promise<readonly ProbedAddress[] | undefined>;
}

interface DiscoveryDeps extends SnmpDeps {
  readonly log: Log;
  readonly interfaces: SearchedInterfaces;
  /** Absent: where Linux has them. */
  readonly usb?: UsbPlaces;
  /** Users for printers that speak SNMP version 3 only. */
  readonly readers?: () => readonly SnmpUser[];
}

/** Creates the search for printers over USB, DNS-SD and SNMP. */
export function createDiscovery({
  log,
  usb,
  interfaces,
  readers = () => [],
  ...snmp
}: DiscoveryDeps): Discovery {
  const { clock } = snmp;
  let looking: Promise<readonly AnnouncedPrinter[]> | undefined;
  const searchedOn = async (on: SearchedInterfaces): Promise<readonly AnnouncedPrinter[]> => [
    ...pluggedInPrinters(usb),
    ...(await browse({ clock, log }, on)),
  ];
  const announced = (): Promise<readonly AnnouncedPrinter[]> => searchedOn(interfaces);
  const look = async (): Promise<readonly AnnouncedPrinter[]> => {
    const [known, answering] = await Promise.all([announced(), askAround(snmp, readers(), interfaces())]);
    return [...known, ...(await unannounced(answering, known, snmp))];
  };
  return {
    pluggedIn: () => searchedOn(loopback),
    announced,
    around: () => (looking ??= look().finally(() => (looking = undefined))),
    at: async (typed) => {
      const rounds = candidates(typed);
      return rounds && probeAddress(rounds, snmp);
    },
  };
}
