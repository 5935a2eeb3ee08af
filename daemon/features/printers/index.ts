// Printers, queues and prices, and the ways in which computers find a queue.

import type { StartupCore } from "#core.ts";
import type { Certificates, NetworkService } from "#features/network/index.ts";
import { createDiscovery } from "#printing/printers/discovery/index.ts";
import { deriveSnmpUser } from "#printing/printers/snmp/user.ts";
import type { TrialWatcher } from "#printing/printers/trial-watcher.ts";
import type { Printing } from "#printing/start.ts";
import { type Addresses, portOf } from "#runtime/network/addresses.ts";
import { announcedEndpoint, type ListenAddresses } from "#settings/listen-addresses.ts";
import { createAdvertisedQueues } from "./advertised-queues.ts";
import { announceBox } from "./mdns-announcement.ts";
import { chooseSearchInterfaces, createPrinterAccess } from "./printer-api-adapter.ts";
import type { PrintersService } from "./service.ts";

export { buildPersonalUri, listQueueAddresses } from "./addresses.ts";
export { handlers } from "./handlers.ts";
export { buildTrustCommands, quotePowershell } from "./installers/powershell-script.ts";
export { addInstallers, findOwnAuthority } from "./installers.ts";
export { listOverruns } from "./overruns.ts";
export { parsePriceList, withStaleRemoved } from "./price-list-import.ts";
export { savePrice } from "./price-setup.ts";
export { countWaitingJobs, listCurrentAlerts } from "./printer-alerts.ts";
export { findPrinterGroup } from "./printer-groups.ts";
export type { PrintersService } from "./service.ts";
export { listUnexplainedTotals } from "./unexplained-pages-view.ts";

interface PrintersNeeds extends Pick<PrintersService, "addresses"> {
  readonly certificates: Certificates;
  readonly printing: Printing;
  readonly listen: ListenAddresses;
  /** The addresses of the listeners, filled in as each of them starts. */
  readonly listening: Readonly<Addresses>;
  readonly trialLog?: TrialWatcher;
  readonly plainDevices: NetworkService["plainDevices"];
}

export interface StartedPrinters extends PrintersService {
  /** Announces the box and its queues by DNS-SD. To be called once all listeners are open. */
  announce(): Promise<void>;
}

export function start(core: StartupCore, needs: PrintersNeeds): StartedPrinters {
  const { config, clock, random, guard, log, shutdown } = core;
  const { certificates, addresses, printing, listen, listening } = needs;
  const queues = createAdvertisedQueues({
    ...core,
    printing,
    addresses: listening,
    plainDevices: needs.plainDevices,
    publicName: () => certificates.publicName,
  });
  return {
    certificates,
    addresses,
    printers: createPrinterAccess(core, printing, needs.trialLog),
    discovery: createDiscovery({
      clock,
      random,
      access: config.snmp,
      guard,
      interfaces: chooseSearchInterfaces({ listen, config }),
      ...(config.snmp.user === "" ? {} : { user: deriveSnmpUser(config.snmp) }),
      log: log.child("discovery"),
    }),
    zoneOfQueues: queues.zone,
    checkZone: queues.check,
    async announce() {
      const { local } = certificates.state();
      if (local === undefined) return;
      const { scheme, host } = announcedEndpoint(config, listen);
      const stop = await announceBox({
        local: local.replace(/\.local$/, ""),
        endpoint: { scheme, host, port: portOf(listening[scheme] ?? "") },
        renamed: (name) => certificates.renamed(name),
        queueHosts: (hosts) => certificates.certifyQueueHosts(hosts),
        queues,
        log: log.child("announce"),
      });
      shutdown.add("announcement", stop);
    },
  };
}
