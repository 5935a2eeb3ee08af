// The worker thread that renders slips as PDF.
import { workerData } from "node:worker_threads";
import { sendFile } from "#runtime/file-threads/worker.ts";
import { renderSlipsPdf } from "./slips-pdf.ts";

await sendFile(renderSlipsPdf(workerData));
