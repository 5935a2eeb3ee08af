// Writes a list of changes or sign-ins as a CSV or XLSX file.
import type { FileAnswer } from "#http/handler.ts";
import { wallTimeOf } from "#runtime/days.ts";
import { toFileName } from "#words/file-name.ts";
import { type Language, say } from "#words/say.ts";
import type { AuditEntry } from "../routes/audit.ts";
import { type SheetChoice, streamSheet } from "../sheet-file.ts";
import type { Sheet, SheetRow } from "../table.ts";

type List = "changes" | "sign-ins";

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

async function* toRows(
  list: List,
  entries: AsyncIterable<AuditEntry>,
  zone: string,
): AsyncGenerator<SheetRow> {
  for await (const { at, by, about, address = "", sentence, details } of entries) {
    const texts = [sentence, details.join("; "), list === "changes" ? about : address];
    yield { name: by, values: [wallTimeOf(at, zone)], texts };
  }
}

export const exportAuditList = (
  list: List,
  entries: AsyncIterable<AuditEntry>,
  { zone, ...choice }: SheetChoice & { readonly zone: string },
): FileAnswer =>
  streamSheet(
    toFileName(say(choice.language, `audit.list.${list}`)),
    buildSheet(list, choice.language),
    toRows(list, entries, zone),
    choice,
  );
