// Reads lists and logs of other print servers.
import { refuse } from "../../../domain/refusal.ts";
import { listBytes } from "../../../runtime/sheets/sheet-reader.ts";
import { linuxScript } from "../linux-script.ts";
import { readPrintLog } from "../print-log.ts";
import { countingScript, redirectScript, undoScript } from "../windows-scripts.ts";
import type { printServerRoutes } from "../routes/print-servers.ts";
import type { Handlers } from "../../../http/handler.ts";
import { authorityOf } from "../../printers/index.ts";
import { countLog } from "../print-logs.ts";
import type { PrintServersContext } from "../service.ts";
import { previewWindowsQueues } from "../windows-preview.ts";

/** Port of LPR on Windows, where the box has no other. */
const usualLpd = 515;

export const printServerHandlers: Handlers<typeof printServerRoutes, PrintServersContext> = {
  "POST /api/v1/print-servers/windows/preview": async (deps, { document, language }) => {
    const bytes = await listBytes(document);
    if (bytes === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
    return previewWindowsQueues(deps, bytes, language);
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
