// Reads lists and logs of other print servers.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { listBytes, readSheetApart } from "../../../runtime/sheets/sheet-reader.ts";
import { linuxScript } from "../linux-script.ts";
import { readPrintLog } from "../print-log.ts";
import { rowsOfJson, rowsOfSheet, windowsQueues } from "../windows-list.ts";
import { countingScript, redirectScript, undoScript } from "../windows-scripts.ts";
import { decodeText } from "../../../runtime/text.ts";
import { say } from "../../../words/index.ts";
import type { printServerRoutes } from "../routes/print-servers.ts";
import { freeName } from "../../../domain/free-name.ts";
import type { Handlers } from "../../../http/handler.ts";
import { authorityOf } from "../../printers/installers.ts";
import { countLog } from "../print-logs.ts";
import type { PrintServersContext } from "../service.ts";

/** Port of LPR on Windows, where the box has no other. */
const usualLpd = 515;

export const printServerHandlers: Handlers<typeof printServerRoutes, PrintServersContext> = {
  "POST /api/v1/print-servers/windows/preview": async (deps, { document, language }) => {
    const bytes = await listBytes(document);
    if (bytes === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
    const listed = rowsOfJson(decodeText(bytes)) ?? (await sheetRows(deps, bytes));
    if (isRefusal(listed)) return listed;
    const found = windowsQueues(listed);
    if (found.length === 0) return refuse("bad-input", { field: "file", detail: "no-print-server" });
    const printers = deps.accounting.ask({ name: "printers" });
    const taken = new Set<string>(
      [...printers, ...deps.accounting.ask({ name: "queues" })].map(({ name }) => name),
    );
    const lpdPort = deps.settings.config.listen.lpd?.port;
    return {
      queues: found.map(({ why, ...queue }) => {
        const added = printers.find(({ uri }) => uri === queue.uri)?.name;
        const suggested = freeName(queue.name, taken);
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
  },

  "POST /api/v1/print-servers/windows/scripts": (deps, { body: { host, printers } }) => ({
    redirect: redirectScript(printers, { host, port: deps.settings.config.listen.lpd?.port ?? usualLpd }),
    undo: undoScript(printers),
  }),

  "POST /api/v1/print-logs/script": (deps, { body: { address } }) => {
    const { origin, protocol } = new URL(address);
    const authority = protocol === "https:" ? authorityOf(deps) : undefined;
    return { windows: countingScript(origin, authority?.der), linux: linuxScript(origin, authority?.pem) };
  },

  "POST /api/v1/print-logs": async (deps, { document, query, by, language }) => {
    const bytes = await listBytes(document);
    if (bytes === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
    return countLog(deps, readPrintLog(bytes), { by, language, server: query.server });
  },
};

async function sheetRows({ clock }: PrintServersContext, bytes: Uint8Array) {
  const rows = await readSheetApart(once(bytes), clock);
  return typeof rows === "string"
    ? refuse("bad-input", { field: "file", detail: `list-${rows}` })
    : rowsOfSheet(rows);
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}
