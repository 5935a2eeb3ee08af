// Lists the records of the extras. Those of the core are in `keys.ts`.

import { type LeaseRecords, leaseRecords } from "#features/leases/records.ts";
import { type MeterRecords, meterRecords } from "#features/meters/records.ts";
import { type ScimRecordTypes, scimRecords } from "#features/scim/records.ts";
import type { RecordEntry, RecordTable } from "./record-table.ts";

export interface ExtraRecords extends LeaseRecords, MeterRecords, ScimRecordTypes {}

const tables: RecordTable<ExtraRecords> = {
  ...leaseRecords,
  ...meterRecords,
  ...scimRecords,
};

/** Each key prefix with its entry. Call an entry's functions only with records of its prefix. */
export const extraRecords = Object.entries(tables) as [keyof ExtraRecords, RecordEntry<unknown>][];
