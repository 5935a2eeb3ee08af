// Queries about queues, prices, and a printer's history and meter readings.

import { useQuery } from "@tanstack/react-query";
import { apiQuery } from "#shared/queries.ts";

export const queuesQuery = apiQuery("GET /api/v1/queues", { select: ({ queues }) => queues });
export const printerHistoryQuery = (printer: string) =>
  apiQuery("GET /api/v1/printers/{printer}/history", { params: { printer } });
export const readingsQuery = (query: { printer: string; to?: string; limit: number }) =>
  apiQuery("GET /api/v1/meter-readings", { query });
export const pricesQuery = apiQuery("GET /api/v1/prices", { select: ({ prices }) => prices });
export const useQueues = () => useQuery(queuesQuery).data ?? [];
export const usePrices = () => useQuery(pricesQuery).data ?? [];
