// The worker thread that makes the PDF of vouchers to cut.
import { workerData } from "node:worker_threads";
import { sendFile } from "../../runtime/file-threads/worker.ts";
import { renderVouchersPdf } from "./vouchers-pdf.ts";

await sendFile([await renderVouchersPdf(workerData)]);
