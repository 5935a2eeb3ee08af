// Queries about a printer's meter readings and toner, and the address of a reading's file.
import { queryOptions } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

export const readingsQuery = (query: { printer: string; to?: string; limit: number }) =>
  queryOptions({
    queryKey: ["printers", query.printer, "readings", query],
    queryFn: () => callApi("GET /api/v1/meter-readings", { query }),
  });

export const tonerQuery = (printer: string) =>
  queryOptions({
    queryKey: ["printers", printer, "toner"],
    queryFn: () => callApi("GET /api/v1/toner", { query: { printer } }),
    select: ({ supplies }) => supplies,
  });

export const readingPdfUrl = (printer: string, day: string): string =>
  `/api/v1/reports/meters/file?${new URLSearchParams({ printer, to: day, as: "pdf" })}`;
