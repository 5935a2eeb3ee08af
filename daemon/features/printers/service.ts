// The dependencies that the printer, queue and price handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { NetworkService, ZoneFinding } from "#features/network/index.ts";
import type { Discovery } from "#printing/printers/discovery/index.ts";
import type { Printers } from "./printer-api-adapter.ts";

export interface PrintersService extends Pick<NetworkService, "certificates" | "addresses"> {
  readonly printers: Printers;
  readonly discovery: Discovery;
  /** Returns the DNS zone records with which clients on other networks find the queues. */
  readonly zoneOfQueues: () => string;
  /** Compares the expected zone records with the answers of the site's name server. */
  readonly checkZone: (domain: string) => Promise<readonly ZoneFinding[]>;
}

export type PrintersContext = Core & PrintersService;
