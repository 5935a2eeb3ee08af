// Reads a device's counters, serial number and supplies over SNMP.
import type { StartupCore } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { MeterValues } from "../../domain/printers/meter-reading.ts";
import type { MeteredDevice } from "../../domain/printers/metered-device.ts";
import { SnmpConnection, type SnmpDeps } from "../../printing/printers/snmp/connection.ts";
import { readInventory } from "../../printing/printers/snmp/reader.ts";
import { SnmpSession } from "../../printing/printers/snmp/session.ts";
import { deriveSnmpUser, unsealSnmpUser } from "../../printing/printers/snmp/user.ts";
import { isFault } from "../../runtime/faults.ts";
import { readMakerTotals } from "../copiers/index.ts";

/** Resolves to undefined if the device does not answer to the end, or has no counter. */
export type ReadMeter = (device: MeteredDevice, signal: AbortSignal) => Promise<MeterValues | undefined>;

/** Returns undefined if the agent has no page counter. Throws a Fault if it does not answer. */
export async function readSnmpMeter(
  host: string,
  deps: SnmpDeps,
  signal: AbortSignal,
): Promise<MeterValues | undefined> {
  const { count, isBlackOnly, ...inventory } = await SnmpConnection.withConnection(
    host,
    deps,
    signal,
    readInventory,
  );
  const own = await readMakerTotals(host, deps, signal);
  const sum = own?.black === undefined ? undefined : own.black + (own.color ?? 0);
  const total = own?.total ?? count?.count ?? sum;
  if (total === undefined) return undefined;
  return {
    ...inventory,
    source: "standard",
    ...(isBlackOnly && !own?.color ? { black: total, color: 0 } : {}),
    ...own,
    total,
    ...defined({ unit: own?.total === undefined && count?.unit === "sheets" ? count.unit : undefined }),
  };
}

/** Reads with a printer's own SNMP user if it has one; else with the site's user, then with the community. */
export function createMeterReader({ config, clock, random, guard, secrets }: StartupCore): ReadMeter {
  const plain: SnmpDeps = { clock, random, guard, access: config.snmp };
  const siteUser = config.snmp.user === "" ? undefined : deriveSnmpUser(config.snmp);
  const listAccesses = ({ snmp }: MeteredDevice): SnmpDeps[] => {
    const ownUser = snmp && unsealSnmpUser(snmp, (...sealed) => secrets.unseal(...sealed));
    if (snmp) return ownUser ? [{ ...plain, session: new SnmpSession(ownUser, plain), isOwnUser: true }] : [];
    return siteUser ? [{ ...plain, session: new SnmpSession(siteUser, plain) }, plain] : [plain];
  };
  return async (device, signal) => {
    for (const access of listAccesses(device)) {
      try {
        const values = await readSnmpMeter(device.host, access, signal);
        if (values) return values;
      } catch (error) {
        if (!isFault(error)) throw error;
      }
    }
    return undefined;
  };
}
