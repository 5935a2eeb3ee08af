// The worker thread that renders a legal document as PDF.
import { workerData } from "node:worker_threads";
import { sendFile } from "#runtime/file-threads/worker.ts";
import { renderCompliancePdf } from "./paper-pdf.ts";

await sendFile(renderCompliancePdf(workerData));
