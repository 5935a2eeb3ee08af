// Printers, queues and prices, and the ways in which computers find a queue.
import type { PrintersService } from "./service.ts";
import type { Certificates } from "../network/index.ts";
import type { Printing } from "../../printing/start.ts";
import { announcedEndpoint, type ListenAddresses } from "../../listen-addresses.ts";
import { type Addresses, portOf } from "../../runtime/addresses.ts";
import type { StartupCore } from "../../core.ts";
import { advertisedQueues } from "./advertised-queues.ts";
import { printersOf, searchedBy } from "./printer-access.ts";
import { createDiscovery } from "../../printing/printers/discovery/index.ts";
import { announce } from "./announcement.ts";

export { handlers } from "./handlers.ts";
export type { PrintersService } from "./service.ts";
export { addInstallers } from "./installers.ts";
export { priceListOf } from "./price-list.ts";
export { knownPrinterGroup } from "./printer-groups.ts";
export { queueAddresses, personalUri } from "./addresses.ts";
export { authorityOf } from "./installers.ts";
export { trust } from "./installers/powershell-script.ts";
export { unexplainedAnywhere } from "./unexplained.ts";
export { listOverruns } from "./overruns.ts";

interface PrintersNeeds extends Pick<PrintersService, "addresses"> {
  readonly certificates: Certificates;
  readonly printing: Printing;
  readonly listen: ListenAddresses;
  /** The addresses of the listeners, filled in as each of them starts. */
  readonly listening: Readonly<Addresses>;
}

export interface StartedPrinters extends PrintersService {
  /** Announces the box and its queues by DNS-SD. To be called once all listeners are open. */
  announce(): Promise<void>;
}

export function start(core: StartupCore, needs: PrintersNeeds): StartedPrinters {
  const { config, clock, random, guard, log, shutdown } = core;
  const { certificates, addresses, printing, listen, listening } = needs;
  const queues = advertisedQueues({
    ...core,
    printing,
    addresses: listening,
    publicName: () => certificates.publicName,
  });
  return {
    certificates,
    addresses,
    printers: printersOf(core, printing),
    discovery: createDiscovery({
      clock,
      random,
      access: config.snmp,
      guard,
      interfaces: searchedBy({ listen, config }),
      readers: () => printing.monitor.readers(),
      log: log.child("discovery"),
    }),
    inspect: printing.inspect,
    zoneOfQueues: queues.zone,
    checkZone: queues.check,
    async announce() {
      const { local } = certificates.state();
      if (local === undefined) return;
      const { scheme, host } = announcedEndpoint(config, listen);
      const stop = await announce({
        local: local.replace(/\.local$/, ""),
        endpoint: { scheme, host, port: portOf(listening[scheme] ?? "") },
        renamed: (name) => certificates.renamed(name),
        queues,
        log: log.child("announce"),
      });
      shutdown.add("announcement", stop);
    },
  };
}
