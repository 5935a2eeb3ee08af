// Starts a worker thread to render a legal document as PDF, so that the main thread never loads the PDF
// library.
import { makeFileInThread } from "#runtime/file-threads/runner.ts";
import type { CompliancePdfRequest } from "./paper-pdf.ts";

/** Generates the PDF of a compliance document in a worker thread. */
export const paperFile = (order: CompliancePdfRequest): Promise<Uint8Array> =>
  makeFileInThread(new URL("./paper-thread.ts", import.meta.url), order);
