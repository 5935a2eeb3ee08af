// The worker thread that turns an electronic invoice into JSON.
import { workerData } from "node:worker_threads";
import { sendFile } from "#runtime/file-threads/worker.ts";
import { parseEInvoice } from "./e-invoice.ts";

await sendFile([Buffer.from(JSON.stringify(parseEInvoice(workerData.bytes)))]);
