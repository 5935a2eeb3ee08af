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
  // An event copied from Windows Event Viewer has text before its XML, so it is recognised by its closing
  // tag. The text is parsed as a CUPS page_log first, because a job title in a page_log could look like an
  // event.
  return log.prints.length === 0 && text.includes("</Event>") ? readEventLog(text) : log;
}

/**
 * Decodes a print log, line by line if it is not valid UTF-8 or UTF-16. CUPS logs job titles as clients sent
 * them, and one title in Latin-1 must not garble the other lines.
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
