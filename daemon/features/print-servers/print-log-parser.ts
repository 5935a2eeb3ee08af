// Parses the print log of a server or computer: Windows event 307 as XML, or CUPS's page_log. Pure.
import { isUtf8 } from "node:buffer";
import { decodeText } from "../../runtime/text.ts";
import { readPageLog } from "./cups-page-log.ts";
import type { PrintLog } from "./logged-print.ts";
import { readEventLog } from "./windows-event-log.ts";

/**
 * Detects the log's format from its content and parses it. Every line or event ends up as a print or as
 * skipped.
 */
export function readPrintLog(bytes: Uint8Array): PrintLog {
  const text = decodeLog(bytes);
  if (/^\s*</.test(text) && /<Events?[\s/>]/.test(text)) return readEventLog(text);
  const log = readPageLog(text);
  // Event Viewer puts text before a copied event. Try page_log first, because a job title could look like an
  // event.
  return log.prints.length === 0 && text.includes("</Event>") ? readEventLog(text) : log;
}

/**
 * Decodes line by line if needed: CUPS logs titles as clients sent them, and one in Latin-1 must not garble
 * the other lines.
 */
function decodeLog(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  const isUtf16 = bytes.subarray(0, 4).includes(0);
  if (isUtf16 || isUtf8(bytes)) return text;
  const lines = Buffer.from(bytes).toString("latin1").split("\n");
  return lines
    .map((line) => (/[\x80-\xff]/.test(line) ? decodeText(Buffer.from(line, "latin1")) : line))
    .join("\n");
}
