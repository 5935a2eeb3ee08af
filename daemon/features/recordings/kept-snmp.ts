// Chooses what a recording keeps of the values that a walk of an SNMP agent found. Pure.

import { brotherMaintenanceOid } from "#printing/printers/snmp/brother.ts";
import { enterprisesOid } from "#printing/printers/snmp/makers/maker-interface.ts";
import { decodeText, mibColumns } from "#printing/printers/snmp/mib.ts";
import type { DeviceAnswers } from "./file-format.ts";
import type { SnmpWalk } from "./snmp-walk.ts";
import type { TextFilter } from "./text-filter.ts";

type KeptValues = NonNullable<DeviceAnswers["snmp"]>;

const { state, supplies, colorants, trays, alerts, maker, serial } = mibColumns;
const [description, , printerStatus, errorBits] = state;
/** Of a maker's own tree, a walk has texts only from the tables of counters. */
const wordedBranches = [...supplies, ...colorants, ...trays, ...alerts, enterprisesOid];
/** Records of one, two or four bytes, which are too short for a text. */
const brotherRecords = /^(?:..01(?:01.{2}|02.{4}|04.{8}))*/;

export function keepSnmp({ values, skipped }: SnmpWalk, filter: TextFilter): KeptValues {
  for (const [branch, count] of skipped) filter.drop(`snmp ${branch}`, count);
  const kept: KeptValues = {};
  for (const oid of values.keys()) {
    const place = `snmp ${oid.slice(0, oid.lastIndexOf("."))}`;
    const value = keepValue(oid, values, place, filter) ?? filter.drop(place);
    if (value !== undefined) kept[oid] = value;
  }
  return kept;
}

function keepValue(
  oid: string,
  values: SnmpWalk["values"],
  place: string,
  filter: TextFilter,
): KeptValues[string] | undefined {
  const value = values.get(oid);
  const isIn = (branch: string): boolean => oid.startsWith(`${branch}.`);
  if (value === undefined || serial.some(isIn)) return undefined;
  if (typeof value === "number") return value;
  if (typeof value === "string") return maker.some(isIn) ? { oid: value } : undefined;
  const hex = Buffer.from(value).toString("hex");
  if (isIn(errorBits)) return { hex: hex.slice(0, 4) };
  if (oid === brotherMaintenanceOid) return { hex: `${brotherRecords.exec(hex)?.[0]}ff` };
  // Other bytes than a text may be an address.
  if (
    /\p{Cc}/u.test(
      Buffer.from(value)
        .toString()
        .replace(/\s|\0+$/g, ""),
    )
  )
    return undefined;
  const text = decodeText(value, 255);
  if (wordedBranches.some(isIn)) return filter.keepWords(place, text);
  const isPrinterRow =
    isIn(description) &&
    [printerStatus, errorBits].some((column) => values.has(oid.replace(description, column)));
  return isPrinterRow ? filter.keepModel(place, text) : undefined;
}
