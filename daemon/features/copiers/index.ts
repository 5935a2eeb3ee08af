// Copiers beside terminals: their counters, their user codes, and tests of their counting with real copies.

import type { StartupCore } from "#core.ts";
import type { PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import { SnmpSession } from "#printing/printers/snmp/session.ts";
import { deriveSnmpUser } from "#printing/printers/snmp/user.ts";
import type { Spool } from "#printing/spool/spool.ts";
import { say } from "#words/index.ts";
import { Copiers, type CopiersParts } from "./copiers.ts";
import type { PanelNeeds } from "./panel/panel-server.ts";
import { Panels } from "./panel/panels.ts";

export type { Copiers } from "./copiers.ts";
export { handlers } from "./handlers.ts";
export { counterSupportOf } from "./profiles.ts";
export { ScanNotices } from "./scan-notices.ts";
export type { CopiersService } from "./service.ts";

interface CopiersNeeds extends Pick<CopiersParts, "isBoxSilent" | "notePresence"> {
  /**
   * Returns the next job number. Jobs made at a copier take their numbers from the same sequence as print
   * jobs.
   */
  readonly nextNumber: Spool["nextNumber"];
  readonly monitor: Pick<PrinterMonitor, "condition">;
  /** Tells the box how to price and book counted copies, which it needs to judge prints while it is cut off. */
  readonly deductUnbooked?: (costOf: Copiers["sumUnbookedCost"], book: Copiers["bookBeforeRelease"]) => void;
}

export function start(
  core: StartupCore,
  { monitor, deductUnbooked, ...needs }: CopiersNeeds,
): { readonly copiers: Copiers } {
  const { config, clock, random, guard } = core;
  const session =
    config.snmp.user === ""
      ? {}
      : { session: new SnmpSession(deriveSnmpUser(config.snmp), { clock, random }) };
  const copiers = new Copiers({
    ...core,
    ...needs,
    simulated: config.devices.simulated,
    titleOf: (service) => say(config.language, `copier.title.${service}`),
    isPrinterStopped: (printer) => monitor.condition(printer).state === "stopped",
    snmp: { clock, random, access: config.snmp, guard, ...session },
  });
  deductUnbooked?.(
    (account) => copiers.sumUnbookedCost(account),
    (job) => copiers.bookBeforeRelease(job),
  );
  core.shutdown.add("copiers", () => copiers.close());
  return { copiers };
}

/** Starts sign-in on the copiers' own panels. It comes after the terminals, whose automatic release it shares. */
export async function startPanels(
  core: StartupCore,
  needs: PanelNeeds & { readonly copiers: Copiers },
): Promise<{ readonly copiers: Copiers; readonly panels: Panels }> {
  const panels = new Panels({ ...core, ...needs, log: core.log.child("copiers") });
  core.shutdown.add("copiers' panels", () => panels.close());
  await panels.sync();
  return { copiers: needs.copiers, panels };
}
