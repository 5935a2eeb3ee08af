// The stored record of a device's recent readings and cartridges.
import type { RecordTable } from "#state/storage/record-table.ts";
import type { MeterRecord } from "./rules/toner-forecast.ts";

export const meterKey = (device: string) => `/q/meter/${device}` as const;

export interface MeterRecords {
  "/q/meter/": MeterRecord;
}

export const meterRecords: RecordTable<MeterRecords> = {
  "/q/meter/": { effects: "none", references: { keyedBy: { names: "device", key: meterKey }, fields: {} } },
};
