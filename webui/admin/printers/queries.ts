// Queries about queues, prices, and a printer's history and meter readings.

import { useQuery } from "@tanstack/react-query";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import { apiQuery } from "#shared/queries.ts";
import { isReadingOf } from "#words/printing/meter-reading.ts";

export const queuesQuery = apiQuery("GET /api/v1/queues", { select: ({ queues }) => queues });
export const printerHistoryQuery = (printer: string) =>
  apiQuery("GET /api/v1/printers/{printer}/history", { params: { printer } });
export const readingsQuery = (query: { printer: string; to?: string; limit: number }) =>
  apiQuery("GET /api/v1/meter-readings", { query });
/** The printer's last reading, unless it is of a device that has been replaced. */
export const currentReadingQuery = (printer: PrinterView) =>
  apiQuery("GET /api/v1/meter-readings", {
    query: { printer: printer.name, limit: 1 },
    select: ({ readings }) => readings.find((reading) => isReadingOf(reading, printer)),
  });
export const pricesQuery = apiQuery("GET /api/v1/prices", { select: ({ prices }) => prices });
export const useQueues = () => useQuery(queuesQuery).data ?? [];
export const usePrices = () => useQuery(pricesQuery).data ?? [];
