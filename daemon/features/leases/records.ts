// The stored record of a lease, with its invoices.
import type { RecordTable } from "#state/storage/record-table.ts";
import type { Lease } from "./rules/lease.ts";

export const leaseKey = (device: string) => `/q/lease/${device}` as const;

export interface LeaseRecords {
  "/q/lease/": Lease;
}

export const leaseRecords: RecordTable<LeaseRecords> = {
  "/q/lease/": {
    effects: "none",
    isKept: true,
    texts: { lessor: "label", machine: "label", reference: "label" },
  },
};
