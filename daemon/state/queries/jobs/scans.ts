// Queries about scanning.
import type { UserId } from "#domain/ids.ts";
import { noScanning, type Scanning } from "#domain/jobs/scans/scan.ts";
import type { ScanPreferences } from "#domain/jobs/scans/scan-preferences.ts";
import { keys } from "#state/storage/keys.ts";
import type { QueryTable } from "../query-table.ts";
import { ifUserInScope } from "../scope-rules.ts";

export interface ScanQueries {
  scanning: { input: object; answer: Scanning };
  "scan-preferences": { input: { user: UserId }; answer: ScanPreferences | undefined };
}

export const scanQueries: QueryTable<ScanQueries> = {
  "scan-preferences": {
    answer: (state, query) => state.get(keys.scanPreferences(query.user)),
    scope: ifUserInScope(undefined),
  },
  scanning: {
    answer: (state) => state.get(keys.scanning) ?? noScanning,
    scope: {
      filter: (scanning, scope) => ({
        ...scanning,
        scanners: scanning.scanners.filter(scope.includesScanner),
      }),
    },
  },
};
