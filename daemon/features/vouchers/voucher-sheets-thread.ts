// The worker thread that renders voucher sheets as PDF.
import { workerData } from "node:worker_threads";
import { sendFile } from "#runtime/file-threads/worker.ts";
import { renderVouchersPdf } from "./vouchers-pdf.ts";

await sendFile(renderVouchersPdf(workerData));
