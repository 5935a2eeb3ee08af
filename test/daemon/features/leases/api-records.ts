// Where the API takes and shows a lease. `test/daemon/state/fields/api-records.test.ts` reads this.
import { leaseFields } from "#features/leases/records.ts";
import { routes } from "#features/leases/routes.ts";
import { type ApiRecord, holdToApi } from "#test/daemon/state/fields/api-record.ts";

const { body, answer } = routes["PUT /api/v1/leases/{printer}"];

export const apiRecords: readonly ApiRecord[] = [
  holdToApi(leaseFields, {
    takes: [body],
    shows: [answer.shape.terms],
    view: "leases/views.ts buildLeaseView",
    notTaken: { invoices: "have routes of their own" },
    notShown: { invoices: "have routes of their own" },
  }),
];
