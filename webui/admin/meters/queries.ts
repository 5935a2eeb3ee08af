// Queries about a printer's meter readings and toner, and the address of a reading's file.
import { apiQuery } from "#shared/queries.ts";

export const readingsQuery = (query: { printer: string; to?: string; limit: number }) =>
  apiQuery("GET /api/v1/meter-readings", { query });

export const tonerQuery = (printer: string) =>
  apiQuery("GET /api/v1/toner", { query: { printer }, select: ({ supplies }) => supplies });

export const readingPdfUrl = (printer: string, day: string): string =>
  `/api/v1/reports/meters/file?${new URLSearchParams({ printer, to: day, as: "pdf" })}`;
