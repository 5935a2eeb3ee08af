// Reads the list of a Windows print server's queues, and suggests a name for each.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { badInput, isRefusal } from "#domain/refusal.ts";
import { suggestUnusedName } from "#domain/unused-name.ts";
import { describeRefusedRows, describeUnused, refuseUnusableList } from "#http/refused-rows.ts";
import { finishInTurns, inTurns } from "#runtime/event-loop.ts";
import { findJsonExcess, isJson } from "#runtime/formats/json-limits.ts";
import type { ListFile } from "#runtime/sheets/sheet.ts";
import { openList } from "#runtime/sheets/sheet-reader.ts";
import { findUnused } from "#runtime/sheets/unused.ts";
import { decodeText } from "#runtime/text.ts";
import { type Language, say } from "#words/index.ts";
import {
  objectsOfJson,
  parseWindowsRows,
  tablesOfObjects,
  tablesOfSheet,
  toWindowsQueues,
} from "./windows-list.ts";

/** Windows advises a few thousand queues for one server at most. Each has a port. */
const maxQueues = 5_000;
const maxRows = 4 * maxQueues;
/** PowerShell writes about 200 values for a printer. Each value takes far more memory than its text. */
const maxJsonValues = 500_000;

const tooLarge = badInput("file", "too-many-queues");
const noSheet: ListFile = { sheets: [], hiddenSheets: [], sheet: 1, rows: [] };

export async function previewWindowsQueues(core: Core, bytes: Uint8Array, language: Language) {
  const text = decodeText(bytes);
  if (isJson(text) && findJsonExcess(text, maxJsonValues) !== undefined) return tooLarge;
  const objects = objectsOfJson(text);
  const sheet = objects ? noSheet : await openList([bytes], core.clock);
  if (isRefusal(sheet)) return sheet;
  if ((objects ?? sheet.rows).length > maxRows) return tooLarge;
  const tables = await finishInTurns(objects ? tablesOfObjects(objects) : tablesOfSheet(sheet.rows));
  const { rows, refused } = await finishInTurns(parseWindowsRows(tables));
  const found = toWindowsQueues(rows);
  if (found.length > maxQueues) return tooLarge;
  if (found.length === 0) return refuseUnusableList(language, refused, "no-print-server");
  const printers = core.accounting.query({ name: "printers" });
  const taken = new Set<string>(
    [...printers, ...core.accounting.query({ name: "queues" })].map(({ name }) => name),
  );
  const lpdPort = core.settings.config.listen.lpd?.port;
  const queues = [];
  // Finding an unused name takes longer with each name that is taken.
  for await (const { why, ...queue } of inTurns(found, () => taken.size)) {
    const added = printers.find(({ uri }) => uri === queue.uri)?.name;
    const suggested = suggestUnusedName(queue.name, taken);
    taken.add(suggested);
    queues.push({
      ...queue,
      suggested,
      ...defined({ added }),
      ...(why === undefined ? {} : { sentence: say(language, `windows-server.why.${why}`) }),
    });
  }
  return {
    queues,
    ...defined({ lpdPort }),
    refused: describeRefusedRows(language, "import.why", refused),
    ...describeUnused(language, findUnused(sheet, tables)),
  };
}
