// Writes a list of changes or sign-ins as a CSV or XLSX file, while it is read, so that it has no size limit.
import { Readable } from "node:stream";
import type { FileAnswer } from "#http/handler.ts";
import { wallTimeOf } from "#runtime/days.ts";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { toFileName } from "#words/file-name.ts";
import { type Language, say } from "#words/say.ts";
import { formatCsvHeader, formatCsvRows } from "../csv.ts";
import { reportMediaTypes } from "../files.ts";
import type { AuditEntry, auditFormats } from "../routes/audit.ts";
import type { Sheet, SheetRow } from "../table.ts";
import { XlsxFile } from "../xlsx.ts";

type List = "changes" | "sign-ins";

interface FileChoice {
  readonly as: (typeof auditFormats)[number];
  readonly language: Language;
  readonly zone: string;
}

/** Rows that are written before yielding to other requests. */
const rowsPerBatch = 100;

function buildSheet(list: List, language: Language): Sheet {
  const texts = ["sentence", "details", list === "changes" ? "about" : "address"] as const;
  return {
    columns: [
      { head: say(language, "audit.column.by"), kind: "text" },
      { head: say(language, "audit.column.at"), kind: "time" },
      ...texts.map((name) => ({ head: say(language, `audit.column.${name}`), kind: "text" as const })),
    ],
    notes: [],
  };
}

async function* toBatches(
  list: List,
  entries: AsyncIterable<AuditEntry>,
  zone: string,
): AsyncGenerator<SheetRow[]> {
  let rows: SheetRow[] = [];
  for await (const { at, by, about, address = "", sentence, details } of entries) {
    const texts = [sentence, details.join("; "), list === "changes" ? about : address];
    if (rows.push({ name: by, values: [wallTimeOf(at, zone)], texts }) < rowsPerBatch) continue;
    yield rows;
    rows = [];
    await yieldToEventLoop();
  }
  yield rows;
}

async function* renderChunks(
  list: List,
  entries: AsyncIterable<AuditEntry>,
  { as, language, zone }: FileChoice,
): AsyncGenerator<Uint8Array> {
  const sheet = buildSheet(list, language);
  const xlsx = as === "xlsx" ? new XlsxFile(sheet) : undefined;
  if (!xlsx) yield formatCsvHeader(sheet, language);
  for await (const rows of toBatches(list, entries, zone))
    yield xlsx ? xlsx.add(rows) : formatCsvRows(sheet, rows, language);
  if (xlsx) yield xlsx.end();
}

export const exportAuditList = (
  list: List,
  entries: AsyncIterable<AuditEntry>,
  choice: FileChoice,
): FileAnswer => ({
  name: `${toFileName(say(choice.language, `audit.list.${list}`))}.${choice.as}`,
  type: reportMediaTypes[choice.as],
  body: Readable.from(renderChunks(list, entries, choice), { objectMode: false }),
});
