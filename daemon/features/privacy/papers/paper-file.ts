// Starts the thread for the PDF of a paper, so that the main thread never loads the PDF library.
import { makeFileInThread } from "../../../runtime/file-threads/runner.ts";
import type { PaperOrder } from "./paper-pdf.ts";

/** Makes the PDF of a paper in a worker thread. */
export const paperFile = (order: PaperOrder): Promise<Uint8Array> =>
  makeFileInThread(new URL("./paper-thread.ts", import.meta.url), order);
