// Walks the parts of a device's SNMP agent that a recording may hold. A value is taken only from a place whose
// OID leaves no room for an address or a name as its index.
import type { MeteredDevice } from "#domain/printers/metered-device.ts";
import { type AccessParts, createAccessList } from "#printing/printers/snmp/accesses.ts";
import type { SnmpValue } from "#printing/printers/snmp/ber.ts";
import { SnmpConnection } from "#printing/printers/snmp/connection.ts";
import { enterprisesOid } from "#printing/printers/snmp/makers/maker-interface.ts";
import { copierMakers } from "#printing/printers/snmp/makers/registry.ts";
import { mibColumns } from "#printing/printers/snmp/mib.ts";
import { isFault } from "#runtime/faults.ts";

export type SnmpTarget = Pick<MeteredDevice, "host" | "snmp">;

export interface SnmpWalk {
  /** The texts among these are still as the device sent them. */
  readonly values: Map<string, SnmpValue>;
  /** How many values were passed over, by branch. */
  readonly skipped: Map<string, number>;
  /** Why the walk did not reach its end. */
  trouble?: string;
}

const makerBranches = copierMakers
  .flatMap(({ counterBranches }) => counterBranches)
  .map((branch) => `${enterprisesOid}.${branch}`);

/** Markers, devices, printers, trays, bins, supplies, colorants, paper paths and alerts (RFC 2790, RFC 3805). */
const standardTables = [
  "43.10.2",
  "25.3.2",
  "25.3.5",
  "43.8.2",
  "43.9.2",
  "43.11.1",
  "43.12.1",
  "43.13.4",
  "43.18.1",
].map((table) => `1.3.6.1.2.1.${table}`);

/** A table's entry, its column and three indexes. An IP address needs four. */
const maxArcsBelowBranch = 5;
const maxQuestions = 20_000;

const arcsBelow = (branch: string, oid: string): number[] =>
  oid
    .slice(branch.length + 1)
    .split(".")
    .map(Number);

/**
 * Says whether an OID of an unknown table has only small numbers where its indexes can be. Letters, user codes
 * and private addresses need larger ones, except for the network 10.
 */
const hasPlainIndexes = (arcs: readonly number[]): boolean =>
  arcs.every((arc, at) => at < 3 || (arc < 32 && (arc !== 10 || at + 3 >= arcs.length)));

/** Returns what the agent has answered, also if it falls silent or `signal` aborts. */
export async function walkDevice(
  parts: AccessParts,
  target: SnmpTarget,
  signal: AbortSignal,
): Promise<SnmpWalk> {
  const walk: SnmpWalk = { values: new Map(), skipped: new Map() };
  let trouble = "snmp-password";
  for (const access of createAccessList(parts)(target)) {
    try {
      const deps = { ...access, maxQuestions };
      await SnmpConnection.withConnection(target.host, deps, signal, (line) => walkBranches(line, walk));
      return walk;
    } catch (error) {
      if (!isFault(error)) throw error;
      if (walk.values.size > 0) return { ...walk, trouble: "cut-short" };
      trouble = error.trouble?.startsWith("snmp-") ? error.trouble : "no-answer";
    }
  }
  return { ...walk, trouble };
}

async function walkBranches(line: SnmpConnection, { values, skipped }: SnmpWalk): Promise<void> {
  const skip = (branch: string) => skipped.set(branch, (skipped.get(branch) ?? 0) + 1);
  // Machines are often rebranded, so the branches of all makes are asked.
  const known = [...makerBranches, ...standardTables, ...mibColumns.maker, ...mibColumns.serial];
  for (const branch of known)
    for await (const { oid, value } of line.walk(branch))
      if (arcsBelow(branch, oid).length <= maxArcsBelowBranch) values.set(oid, value);
      else skip(branch);
  const [own] = /^1\.3\.6\.1\.4\.1\.\d+/.exec(String(values.get(`${mibColumns.maker[0]}.0`))) ?? [];
  if (own === undefined) return;
  // Elsewhere in the maker's tree, a plain integer may be a PIN or an address.
  for await (const { oid, value, isCounter } of line.walk(own)) {
    if (known.some((branch) => oid.startsWith(`${branch}.`))) continue;
    if (isCounter && hasPlainIndexes(arcsBelow(own, oid))) values.set(oid, value);
    else skip(own);
  }
}
