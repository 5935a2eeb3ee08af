// The worker thread that makes the PDF of a paper.
import { workerData } from "node:worker_threads";
import { sendFile } from "../../../runtime/file-threads/worker.ts";
import { renderCompliancePdf } from "./paper-pdf.ts";

await sendFile([await renderCompliancePdf(workerData)]);
