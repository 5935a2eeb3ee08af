// Starts a worker thread to render voucher sheets as PDF, so that the main thread never loads the PDF
// library.
import { makeFileInThread } from "../../runtime/file-threads/runner.ts";
import type { VoucherSheetRequest } from "./vouchers-pdf.ts";

/** Generates the PDF of cut-out vouchers in a worker thread. */
export const voucherSheets = (order: VoucherSheetRequest): Promise<Uint8Array> =>
  makeFileInThread(new URL("./voucher-sheets-thread.ts", import.meta.url), order);
