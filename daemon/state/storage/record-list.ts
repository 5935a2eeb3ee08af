// Lists the records of the extras. Those of the core are in `keys.ts`.
import type { RecordEntry, RecordTable } from "./record-table.ts";

export type ExtraRecords = Record<never, never>;

const tables: RecordTable<ExtraRecords> = {};

/** Each key prefix with its entry. Call an entry's functions only with records of its prefix. */
export const extraRecords = Object.entries(tables) as [keyof ExtraRecords, RecordEntry<unknown>][];
