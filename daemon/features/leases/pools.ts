// Keeps a machine out of two leases at once, where its pages would justify the invoices of both.
import type { Core } from "#core.ts";
import { intersectPeriods } from "#domain/calendar.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { countSharedDays, type LeaseTerms, listMachines } from "./rules/lease.ts";

/** Checks a lease as it will be after `change`. A decision cannot, because it reads no list of leases. */
export function checkMachinesAreFree(
  { accounting }: Core,
  printer: string,
  change: Partial<LeaseTerms>,
): Refusal | undefined {
  const {
    starts,
    ends,
    pool = [],
  } = { ...accounting.query({ name: "lease", device: printer })?.lease, ...change };
  if (!starts || !ends) return undefined;
  const wanted = new Map(
    listMachines({ printer, pool }).map((each) => [
      each.device,
      intersectPeriods(each, { from: starts, to: ends }),
    ]),
  );
  for (const { lease, machines } of accounting.query({ name: "leases" })) {
    if (lease.printer === printer) continue;
    for (const { name, days } of machines) {
      const own = wanted.get(name);
      if (own && countSharedDays(own, intersectPeriods(days, { from: lease.starts, to: lease.ends })) > 0)
        return badInput("lease-pool", "pool-taken", { name });
    }
  }
  return undefined;
}
