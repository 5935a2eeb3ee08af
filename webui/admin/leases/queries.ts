// Queries about leases.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "#shared/api.ts";
import { apiQuery, derivedKey } from "#shared/queries.ts";
import { minuteMs } from "#shared/time-units.ts";

/** An answer takes a year of readings, which change once a day, so it is not fetched anew after every print. */
const seldom = { meta: { isCostly: () => true }, refetchInterval: 5 * minuteMs };

export const leasesQuery = (query: { readonly printer?: string }) =>
  apiQuery("GET /api/v1/leases", { query, ...seldom });

export const leaseWithInvoicesQuery = (printer: string) =>
  queryOptions({
    queryKey: derivedKey("GET /api/v1/leases/{printer}", printer),
    queryFn: () =>
      Promise.all([
        callApi("GET /api/v1/leases/{printer}", { params: { printer } }),
        callApi("GET /api/v1/leases/{printer}/invoices", { params: { printer } }),
      ]),
    ...seldom,
  });
