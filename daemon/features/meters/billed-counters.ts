// Takes from a machine's counters those by which a lessor bills. Pure.
import { defined } from "#domain/defined.ts";
import { isLarge } from "#domain/jobs/paper/paper-size.ts";
import type { SizedKind } from "#domain/printers/counter-names.ts";
import type { MeterCounters } from "#domain/printers/meter-reading.ts";
import { paperOfRow, type RowPapers, type SizeRow } from "#domain/printers/size-rows.ts";
import { sumAll } from "#domain/sum.ts";
import type { MachineCounters } from "#printing/printers/snmp/machine-counters.ts";

const subtract = (total?: number, part?: number): number | undefined =>
  total === undefined || part === undefined || part > total ? undefined : total - part;

/** Leases bill A3 and Ledger apart. */
const doubleRows: readonly SizeRow[] = ["a3", "ledger", "a3/ledger", "oversize"];

export function toMeterCounters(
  counters: MachineCounters,
  papers: RowPapers | undefined,
): Partial<MeterCounters> {
  const { total } = counters;
  // Parts that exceed their total are not the counters that they were taken for.
  if (total !== undefined && Math.max(counters.black ?? 0, counters.color ?? 0) > total) return { total };
  const { black = subtract(total, counters.color), color = subtract(total, counters.black) } = counters;
  const sumDouble = (kind: SizedKind): number | undefined => {
    const counts = doubleRows.flatMap((row) => {
      const count = counters[`${kind}:${row}`];
      // A row that has counted Legal says nothing of A3, whereas an empty one says that there was none.
      return count === 0 || isLarge(paperOfRow(row, papers)) ? (count ?? []) : [];
    });
    return counts.length > 0 ? sumAll(counts) : undefined;
  };
  const inColor = sumDouble("machine-color");
  return defined({
    total,
    black,
    color,
    blackLarge: sumDouble("machine-black") ?? subtract(sumDouble("machine"), color === 0 ? 0 : inColor),
    // A missing row counts as 0, which proves nothing at a machine that has no counter of colour.
    colorLarge: color === undefined && inColor === 0 ? undefined : inColor,
  });
}
