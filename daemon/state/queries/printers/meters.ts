// Queries about the devices whose meters are read.
import type { PrinterName } from "#domain/ids.ts";
import type { MeterRecord } from "#domain/printers/toner-forecast.ts";
import { keys } from "#state/storage/keys.ts";
import type { QueryTable } from "../query-table.ts";

export interface MeterQueries {
  meter: { input: { printer: string }; answer: MeterRecord | undefined };
}

export const meterQueries: QueryTable<MeterQueries> = {
  meter: {
    answer: (state, query) => state.get(keys.meter(query.printer)),
    scope: {
      filter: (record, scope, { printer }) =>
        scope.includesPrinter(printer as PrinterName) ? record : undefined,
    },
  },
};
