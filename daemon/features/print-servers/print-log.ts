// Reads the log of what a print server or a computer printed: event 307 of Windows as XML, and the page_log of CUPS. Pure.
import { isUtf8 } from "node:buffer";
import { decodeText } from "../../runtime/text.ts";
import { readEventLog } from "./event-log.ts";
import type { PrintLog } from "./logged-print.ts";
import { readPageLog } from "./page-log.ts";

/** Reads either kind, by its content. Each line or event ends up in a print, or among the skipped ones. */
export function readPrintLog(bytes: Uint8Array): PrintLog {
  const text = decodeLog(bytes);
  if (/^\s*</.test(text) && /<Events?[\s/>]/.test(text)) return readEventLog(text);
  const log = readPageLog(text);
  // The Event Viewer copies an event with a text before it; a title in a page_log may look like an event.
  return log.prints.length === 0 && text.includes("</Event>") ? readEventLog(text) : log;
}

/** CUPS writes titles as clients sent them: one in Latin-1 must not spoil the names in the other lines. */
function decodeLog(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  const isUtf16 = bytes.subarray(0, 4).includes(0);
  if (isUtf16 || isUtf8(bytes)) return text;
  const lines = Buffer.from(bytes).toString("latin1").split("\n");
  return lines
    .map((line) => (/[\x80-\xff]/.test(line) ? decodeText(Buffer.from(line, "latin1")) : line))
    .join("\n");
}
