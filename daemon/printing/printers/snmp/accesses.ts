// Lists the ways in which the box may ask a device's SNMP agent.
import type { Config } from "#config/index.ts";
import type { MeteredDevice } from "#domain/printers/metered-device.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { SnmpDeps } from "./connection.ts";
import { SnmpSession } from "./session.ts";
import { decryptSnmpUser, deriveSnmpUser } from "./user.ts";

export interface AccessParts extends Required<Pick<SnmpDeps, "clock" | "random" | "guard">> {
  readonly config: Pick<Config, "snmp">;
  readonly secrets: Pick<Secrets, "decrypt">;
}

/** The list holds a printer's own SNMP user if it has one; else the site's user, then the community. */
export function createAccessList({ config, clock, random, guard, secrets }: AccessParts) {
  const plain: SnmpDeps = { clock, random, guard, access: config.snmp };
  const siteUser = config.snmp.user === "" ? undefined : deriveSnmpUser(config.snmp);
  return ({ snmp }: Pick<MeteredDevice, "snmp">): SnmpDeps[] => {
    const ownUser = snmp && decryptSnmpUser(snmp, (...sealed) => secrets.decrypt(...sealed));
    if (snmp) return ownUser ? [{ ...plain, session: new SnmpSession(ownUser, plain), isOwnUser: true }] : [];
    return siteUser ? [{ ...plain, session: new SnmpSession(siteUser, plain) }, plain] : [plain];
  };
}
