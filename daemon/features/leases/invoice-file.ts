// Reads an uploaded invoice into figures that the operator confirms. The file is not kept.
import { Readable } from "node:stream";
import type { Core } from "../../core.ts";
import { addDays, dateAt } from "../../domain/calendar.ts";
import { maxInvoiceDays } from "../../domain/lease.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { finishInTurns, mapInTurns } from "../../runtime/event-loop.ts";
import { readSheetInWorker, readUploadBytes } from "../../runtime/sheets/sheet-reader.ts";
import type { LeaseOfDevice } from "../../state/queries/leases.ts";
import { type Language, say } from "../../words/index.ts";
import { readMeterReadings } from "../meters/index.ts";
import { draftInvoice } from "./invoice-draft.ts";
import { type InvoiceLine, scanInvoice, splitSheetRow, splitTextLine } from "./invoice-lines.ts";
import { readPdfLines } from "./pdf-lines.ts";
import type { InvoiceDraft } from "./routes.ts";

/** Twenty lines for each of 500 devices. */
const maxLines = 10_000;
const maxLineLength = 4_000;

const refuseFile = (detail: string): Refusal => refuse("bad-input", { field: "file", detail });

export async function readInvoiceFile(
  core: Core,
  { lease, device }: LeaseOfDevice,
  file: AsyncIterable<Uint8Array>,
  language: Language,
): Promise<InvoiceDraft | Refusal> {
  const read = await readLines(core, file);
  if (isRefusal(read)) return read;
  const today = dateAt(core.clock.now(), core.zone);
  const readings = await readMeterReadings(core, lease.printer, {
    from: addDays(today, -maxInvoiceDays),
    to: today,
  });
  const numbers = [...new Set([lease.machine, ...readings.map(({ serial = "" }) => serial)])].filter(Boolean);
  const scanned = await finishInTurns(scanInvoice(read.lines, numbers));
  const names = [lease.printer, device?.title ?? lease.printer];
  const draft = draftInvoice(scanned, { numbers, names }, language);
  const sheets = read.otherSheets.join(", ");
  return sheets === ""
    ? draft
    : { ...draft, problems: [...draft.problems, say(language, "lease.read.sheets", { sheets })] };
}

async function readLines(
  { clock }: Core,
  file: AsyncIterable<Uint8Array>,
): Promise<{ lines: InvoiceLine[]; otherSheets: readonly string[] } | Refusal> {
  const bytes = await readUploadBytes(file);
  if (bytes === "too-large") return refuseFile("invoice-too-large");
  if (Buffer.from(bytes.subarray(0, 1024)).includes("%PDF-")) {
    const lines = await readPdfLines(bytes, clock);
    if (typeof lines === "string") return refuseFile(`invoice-${lines}`);
    if (lines.length > maxLines || lines.some(({ length }) => length > maxLineLength))
      return refuseFile("invoice-too-large");
    return { lines: await mapInTurns(lines, splitTextLine), otherSheets: [] };
  }
  let otherSheets: readonly string[] = [];
  const rows = await readSheetInWorker(Readable.from([bytes]), clock, {
    onSheets: (names) => (otherSheets = names.slice(1)),
  });
  if (typeof rows === "string") return refuseFile(rows === "no-list" ? "invoice-format" : `list-${rows}`);
  if (rows.length > maxLines) return refuseFile("invoice-too-large");
  const lines = await mapInTurns(rows, ({ cells }) => splitSheetRow(cells));
  return lines.some(({ text }) => text.length > maxLineLength)
    ? refuseFile("invoice-too-large")
    : { lines, otherSheets };
}
