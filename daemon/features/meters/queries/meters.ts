// Queries about the devices whose meters are read.

import type { PrinterName } from "#domain/ids.ts";
import type { QueryTable } from "#state/queries/query-table.ts";
import { meterKey } from "../records.ts";
import type { MeterRecord } from "../rules/toner-forecast.ts";

export interface MeterQueries {
  meter: { input: { printer: string }; answer: MeterRecord | undefined };
}

export const meterQueries: QueryTable<MeterQueries> = {
  meter: {
    answer: (state, query) => state.get(meterKey(query.printer)),
    scope: {
      filter: (record, scope, { printer }) =>
        scope.includesPrinter(printer as PrinterName) ? record : undefined,
    },
  },
};
