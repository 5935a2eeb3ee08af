// Starts the thread for the PDF of vouchers to cut, so that the main thread never loads the PDF library.
import { makeFileInThread } from "../../runtime/file-threads/runner.ts";
import type { VoucherSheetOrder } from "./vouchers-pdf.ts";

/** Makes the PDF of vouchers to cut in a worker thread. */
export const voucherSheets = (order: VoucherSheetOrder): Promise<Uint8Array> =>
  makeFileInThread(new URL("./voucher-sheets-thread.ts", import.meta.url), order);
