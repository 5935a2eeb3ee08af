// Reads the number of pages that a text document had in its author's program.
import type { OfficeFile } from "./office-file.ts";

/** Undefined if the file states no number. Spreadsheets and slides never do. */
export function readStatedPages({ streams, parts, text }: OfficeFile): number | undefined {
  if (streams.read("WordDocument").length > 0)
    return readPageProperty(streams.read("\x05SummaryInformation"));
  const [, count] =
    /<(?:\w+:)?Pages>(\d+)/.exec(parts.read("docProps/app.xml")) ??
    /\bmeta:page-count="(\d+)/.exec(parts.read("meta.xml")) ??
    /^\{\\rtf.*?\\nofpages(\d+)/s.exec(text) ??
    [];
  return Number(count) || undefined;
}

/** Finds PIDSI_PAGECOUNT in the stream's first property set ([MS-OLEPS] §2.20, §2.21). */
function readPageProperty(stream: Buffer): number | undefined {
  const pageCount = 14;
  const numberAt = (at: number): number => (at + 4 <= stream.length ? stream.readUInt32LE(at) : 0);
  const set = numberAt(44);
  const end = Math.min(stream.length, set + 8 + 8 * numberAt(set + 4));
  for (let at = set + 8; at < end; at += 8)
    if (numberAt(at) === pageCount) return numberAt(set + numberAt(at + 4) + 4) || undefined;
  return undefined;
}
