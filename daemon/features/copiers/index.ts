// Copiers beside terminals: their counters, user codes and trials.
import type { Spool } from "../../printing/spool/spool.ts";
import type { StartupCore } from "../../core.ts";
import { Copiers } from "./copiers.ts";
import { SnmpSession } from "../../printing/printers/snmp/session.ts";
import { snmpUser } from "../../printing/printers/snmp/user.ts";
import { say } from "../../words/index.ts";

export { handlers } from "./handlers.ts";
export type { CopiersService } from "./service.ts";
export { supportOf } from "./profiles.ts";
export type { Copiers } from "./copiers.ts";

interface CopiersNeeds {
  /** Copies are numbered like jobs. */
  readonly nextNumber: Spool["nextNumber"];
}

export function start(core: StartupCore, { nextNumber }: CopiersNeeds): { readonly copiers: Copiers } {
  const { config, clock, random, guard } = core;
  const session =
    config.snmp.user === "" ? {} : { session: new SnmpSession(snmpUser(config.snmp), { clock, random }) };
  const copiers = new Copiers({
    ...core,
    simulated: config.devices.simulated,
    titleOf: (service) => say(config.language, `copier.title.${service}`),
    nextNumber,
    snmp: { clock, random, access: config.snmp, guard, ...session },
  });
  core.shutdown.add("copiers", () => copiers.close());
  return { copiers };
}
