// Generates report files in a worker thread, because a large one takes seconds and the box must stay
// responsive.

import type { Readable } from "node:stream";
import type { Letterhead } from "#domain/boxes/establishment.ts";
import type { ReportFormat } from "#domain/reports/report.ts";
import { makeFileInThread, streamFileFromThread } from "#runtime/file-threads/runner.ts";
import type { Language } from "#words/index.ts";
import type { PrintedStatement, ReportTable, ReportTableRow } from "./table.ts";

export const reportMediaTypes: Readonly<Record<ReportFormat, string>> = {
  csv: "text/csv; charset=utf-8",
  xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  pdf: "application/pdf",
};

/** Row limit of a PDF. A longer one takes minutes to lay out, and nobody would read it on paper. */
export const maxPdfRows = 2_000;

export interface ReportFileRequest {
  /** The report, with only its first page of rows. */
  readonly table: ReportTable;
  readonly as: ReportFormat;
  readonly language: Language;
  /** The site's name, for the PDF's heading. */
  readonly site: string;
  /** The logo and the subtitle for the PDF's heading. */
  readonly letterhead?: Letterhead | undefined;
}

/** Statements for one PDF. */
export interface StatementsFileRequest extends Pick<ReportFileRequest, "language" | "site" | "letterhead"> {
  readonly title: string;
  readonly statements: readonly PrintedStatement[];
}

/** The remaining rows of a report, in pages. */
export type MoreRows = AsyncIterable<readonly ReportTableRow[]>;

const script = new URL("./report-thread.ts", import.meta.url);

/**
 * Streams a report file, so that a large one is never fully in memory. Resolves once the first chunk is
 * ready.
 */
export const streamReportFile = (
  request: ReportFileRequest | StatementsFileRequest,
  moreRows?: MoreRows,
): Promise<Readable> => streamFileFromThread(script, request, { batches: moreRows });

interface FileSources {
  readonly more?: MoreRows | undefined;
  /** Called with the progress, from 0 to 1. */
  readonly onProgress?: (part: number) => void;
}

/** Generates a report file in a worker thread and returns its bytes. */
export const generateReportFile = (
  request: ReportFileRequest,
  sources: FileSources = {},
): Promise<Uint8Array> =>
  makeFileInThread(script, request, { batches: sources.more, onProgress: sources.onProgress });
