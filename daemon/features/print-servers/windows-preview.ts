// Reads the list of a Windows print server's queues, and suggests a name for each.

import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import { suggestUnusedName } from "../../domain/unused-name.ts";
import { readSheetInWorker } from "../../runtime/sheets/sheet-reader.ts";
import { decodeText } from "../../runtime/text.ts";
import { type Language, say } from "../../words/index.ts";
import { rowsOfJson, rowsOfSheet, toWindowsQueues } from "./windows-list.ts";

export async function previewWindowsQueues(core: Core, bytes: Uint8Array, language: Language) {
  const listed = rowsOfJson(decodeText(bytes)) ?? (await sheetRows(core, bytes));
  if (isRefusal(listed)) return listed;
  const found = toWindowsQueues(listed);
  if (found.length === 0) return refuse("bad-input", { field: "file", detail: "no-print-server" });
  const printers = core.accounting.query({ name: "printers" });
  const taken = new Set<string>(
    [...printers, ...core.accounting.query({ name: "queues" })].map(({ name }) => name),
  );
  const lpdPort = core.settings.config.listen.lpd?.port;
  return {
    queues: found.map(({ why, ...queue }) => {
      const added = printers.find(({ uri }) => uri === queue.uri)?.name;
      const suggested = suggestUnusedName(queue.name, taken);
      taken.add(suggested);
      return {
        ...queue,
        suggested,
        ...defined({ added }),
        ...(why === undefined ? {} : { sentence: say(language, `windows-server.why.${why}`) }),
      };
    }),
    ...defined({ lpdPort }),
  };
}

async function sheetRows({ clock }: Core, bytes: Uint8Array) {
  const rows = await readSheetInWorker(toStream(bytes), clock);
  return typeof rows === "string"
    ? refuse("bad-input", { field: "file", detail: `list-${rows}` })
    : rowsOfSheet(rows);
}

async function* toStream(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}
