// Finds printers that are not set up yet: on USB, by DNS-SD, by SNMP, or at an address that a person typed.
import type { Log } from "#runtime/logs/log.ts";
import { pluggedInPrinters, type UsbPlaces } from "../drivers/usb/usb.ts";
import type { SnmpDeps } from "../snmp/connection.ts";
import { searchSnmpPrinters } from "../snmp/network-search.ts";
import type { SnmpUser } from "../snmp/user.ts";
import { browsePrinters } from "./browse.ts";
import { loopbackInterfaces, type SearchedInterfaces } from "./interfaces.ts";
import { listCandidateUris, type ProbedAddress, probeAddress } from "./probe.ts";
import type { AnnouncedPrinter } from "./records.ts";
import { findUnannouncedPrinters } from "./unannounced.ts";

export interface Discovery {
  /** Lists the USB printers of this box, without sending anything onto the network. */
  pluggedIn(): Promise<readonly AnnouncedPrinter[]>;
  /** Lists the USB printers and those that announce themselves on the searched interfaces. */
  announced(): Promise<readonly AnnouncedPrinter[]>;
  /**
   * Lists the USB and announced printers, plus those that respond only to SNMP. Takes a few seconds;
   * concurrent callers share one search.
   */
  searchNetwork(): Promise<readonly AnnouncedPrinter[]>;
  /** Probes an address that a person typed; undefined if it is not a valid address. */
  at(typed: string): Promise<readonly ProbedAddress[] | undefined>;
}

interface DiscoveryDeps extends SnmpDeps {
  readonly log: Log;
  readonly interfaces: SearchedInterfaces;
  /** Where to look for USB devices; defaults to Linux's standard paths. */
  readonly usb?: UsbPlaces;
  /** The box's own SNMP user, for printers that support only version 3. */
  readonly user?: SnmpUser;
}

/** Creates the search for printers over USB, DNS-SD and SNMP. */
export function createDiscovery({ log, usb, interfaces, user, ...snmp }: DiscoveryDeps): Discovery {
  const { clock } = snmp;
  let runningSearch: Promise<readonly AnnouncedPrinter[]> | undefined;
  const searchOn = async (searched: SearchedInterfaces): Promise<readonly AnnouncedPrinter[]> => [
    ...pluggedInPrinters(usb),
    ...(await browsePrinters({ clock, log }, searched)),
  ];
  const announced = (): Promise<readonly AnnouncedPrinter[]> => searchOn(interfaces);
  const searchAll = async (): Promise<readonly AnnouncedPrinter[]> => {
    const [known, answering] = await Promise.all([announced(), searchSnmpPrinters(snmp, user, interfaces())]);
    return [...known, ...(await findUnannouncedPrinters(answering, known, snmp))];
  };
  return {
    pluggedIn: () => searchOn(loopbackInterfaces),
    announced,
    searchNetwork: () => (runningSearch ??= searchAll().finally(() => (runningSearch = undefined))),
    at: async (typed) => {
      const rounds = listCandidateUris(typed);
      return rounds && probeAddress(rounds, snmp);
    },
  };
}
