// The worker thread that renders the reply to an invoice.
import { workerData } from "node:worker_threads";
import { sendFile } from "#runtime/file-threads/worker.ts";
import { renderReplyPdf } from "./reply-pdf.ts";

await sendFile(renderReplyPdf(workerData));
