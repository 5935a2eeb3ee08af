// Makes the file of a report in a worker thread: a large one takes seconds, and the box goes on answering.
import { makeFileInThread, streamFileFromThread } from "../../runtime/file-threads/runner.ts";
import type { Readable } from "node:stream";
import type { ReportFormat } from "../../domain/report.ts";
import type { Language } from "../../words/index.ts";
import type { ReportTable, ReportTableRow } from "./table.ts";

export const mediaTypes: Readonly<Record<ReportFormat, string>> = {
  csv: "text/csv; charset=utf-8",
  xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  pdf: "application/pdf",
};

export interface ReportFileOrder {
  /** The report with its first rows. */
  readonly table: ReportTable;
  readonly as: ReportFormat;
  readonly language: Language;
  /** Name of the site, for the head of a PDF. */
  readonly site: string;
}

/** Rows after those of the table, in pages. */
export type MoreRows = AsyncIterable<readonly ReportTableRow[]>;

const script = new URL("./report-thread.ts", import.meta.url);

/** The file as it is made, so that a large one is never whole in memory. Resolves when it has begun. */
export const reportStream = (order: ReportFileOrder, more?: MoreRows): Promise<Readable> =>
  streamFileFromThread(script, order, { batches: more });

interface FileSources {
  readonly more?: MoreRows | undefined;
  /** Part that is done, from 0 to 1. */
  readonly tell?: (part: number) => void;
}

/** Makes the file of a report in a worker thread, and answers all of its bytes. */
export const reportFile = (order: ReportFileOrder, sources: FileSources = {}): Promise<Uint8Array> =>
  makeFileInThread(script, order, { batches: sources.more, onProgress: sources.tell });
