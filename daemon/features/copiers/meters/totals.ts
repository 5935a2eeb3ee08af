// Reads the counters by which a machine is billed: all that it printed, in black and in colour.
import { defined } from "../../../domain/defined.ts";
import type { MeterCounters } from "../../../domain/printers/meter-reading.ts";
import type { SnmpDeps } from "../../../printing/printers/snmp/connection.ts";
import { copierMakers } from "../makers/registry.ts";
import { CopierAgent } from "./agent.ts";
import { readReportedMaker, sumCounters } from "./snmp.ts";

export type MakerTotals = Partial<MeterCounters> & { readonly source: string };

const subtract = (total?: number, part?: number): number | undefined =>
  total === undefined || part === undefined ? undefined : total - part;

/**
 * Returns undefined if the machine has the totals of no known make. Machines are often rebranded, so all
 * makes are tried, starting with the one that the machine reports. Throws a Fault if it does not answer.
 */
export const readMakerTotals = (
  address: string,
  deps: SnmpDeps,
  signal: AbortSignal,
): Promise<MakerTotals | undefined> =>
  new CopierAgent(address, deps).look(signal, async (reader) => {
    for (const maker of new Set([await readReportedMaker(reader), ...copierMakers])) {
      const sums = await sumCounters<keyof MeterCounters>(reader, (await maker.totals?.(reader)) ?? {});
      // Parts that exceed their total are not the counters that they were taken for.
      if (sums.total !== undefined && Math.max(sums.black ?? 0, sums.color ?? 0) > sums.total)
        return { total: sums.total, source: maker.name };
      const { black = subtract(sums.total, sums.color), color = subtract(sums.total, sums.black) } = sums;
      if ((sums.total ?? black) !== undefined)
        return { ...sums, ...defined({ black, color }), source: maker.name };
    }
    return undefined;
  });
