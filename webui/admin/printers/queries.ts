// Queries about queues, prices and a printer's history.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

export const queuesQuery = queryOptions({
  queryKey: ["queues"],
  queryFn: () => callApi("GET /api/v1/queues"),
  select: ({ queues }) => queues,
});
export const printerHistoryQuery = (printer: string) =>
  queryOptions({
    queryKey: ["printers", printer, "history"],
    queryFn: () => callApi("GET /api/v1/printers/{printer}/history", { params: { printer } }),
  });
export const pricesQuery = queryOptions({
  queryKey: ["prices"],
  queryFn: () => callApi("GET /api/v1/prices"),
  select: ({ prices }) => prices,
});
