// Reads lists and logs of other print servers.
import { createHash } from "node:crypto";
import { type CountedPrint, mostCountedAtOnce, oldestCountedMs } from "../domain/counted-print.ts";
import { defined } from "../domain/defined.ts";
import type { JobId, PrinterName } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import { listBytes, readSheetApart } from "../people/import/sheet-reader.ts";
import { linuxScript } from "../print-servers/linux-script.ts";
import { type LoggedPrint, printsIn } from "../print-servers/print-log.ts";
import { rowsOfJson, rowsOfSheet, windowsQueues } from "../print-servers/windows-list.ts";
import { countingScript, redirectScript, undoScript } from "../print-servers/windows-scripts.ts";
import { decodeText } from "../runtime/text.ts";
import { say } from "../words/index.ts";
import type { printServerRoutes } from "./contract/print-servers.ts";
import type { Deps } from "./deps.ts";
import { freeName } from "./discovery.ts";
import type { Handlers } from "./handler.ts";
import { authorityOf } from "./installers.ts";

/** Port of LPR on Windows, where the box has no other. */
const usualLpd = 515;

export const printServerHandlers: Handlers<typeof printServerRoutes> = {
  "POST /api/v1/print-servers/windows/preview": async (deps, { document, language }) => {
    const bytes = await listBytes(document);
    if (bytes === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
    const listed = rowsOfJson(decodeText(bytes)) ?? (await sheetRows(deps, bytes));
    if (isRefusal(listed)) return listed;
    const found = windowsQueues(listed);
    if (found.length === 0) return refuse("bad-input", { field: "file", detail: "no-print-server" });
    const printers = deps.accounting.ask({ name: "printers" });
    const taken = new Set<string>([...printers, ...deps.accounting.ask({ name: "queues" })].map(({ name }) => name));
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

  "POST /api/v1/print-logs": async (deps, { document, query, by }) => {
    const bytes = await listBytes(document);
    if (bytes === "too-large") return refuse("bad-input", { field: "file", detail: "list-too-large" });
    const now = deps.clock.now();
    // The whole page_log of a server also has the queues that print through the box, which counts them itself.
    const isHere = ({ computer, printer }: LoggedPrint): boolean =>
      computer === undefined && query.server === undefined && deps.accounting.ask({ name: "queue-by-name", typed: printer }) !== undefined;
    const prints = printsIn(decodeText(bytes)).filter((print) => print.at <= now && print.at > now - oldestCountedMs && !isHere(print));
    const outcome = { found: prints.length, counted: 0, impressions: 0, printers: [] as string[] };
    const byPrinter = Map.groupBy(prints, ({ computer = query.server ?? "cups", printer }) => countedUri(computer, printer));
    for (const [uri, logged] of byPrinter) {
      const printer = await printerFor(deps, by, uri, logged[0]?.printer ?? "");
      if (isRefusal(printer)) return printer;
      if (printer.isNew) outcome.printers.push(printer.name);
      for (let i = 0; i < logged.length; i += mostCountedAtOnce) {
        const some = logged.slice(i, i + mostCountedAtOnce).map((print) => countedPrint(deps, uri, print));
        const counted = await deps.accounting.propose({ name: "count-prints", by, printer: printer.name, prints: some });
        if (isRefusal(counted)) return counted;
        outcome.counted += counted.counted;
        outcome.impressions += counted.impressions;
      }
    }
    return outcome;
  },
};

async function sheetRows({ clock }: Deps, bytes: Uint8Array) {
  const rows = await readSheetApart(once(bytes), clock);
  return typeof rows === "string" ? refuse("bad-input", { field: "file", detail: `list-${rows}` }) : rowsOfSheet(rows);
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

/** Builds the URI of a printer on another computer, whose pages are only counted. */
export const countedUri = (computer: string, printer: string): string =>
  `counted:/${encodeURIComponent(computer)}/${encodeURIComponent(printer)}`;

/** Finds the box's printer for one that a log names; adds it with the first print that is counted there. */
async function printerFor(
  { accounting }: Deps,
  by: Actor,
  uri: string,
  title: string,
): Promise<{ readonly name: PrinterName; readonly isNew: boolean } | Refusal> {
  const printers = accounting.ask({ name: "printers" });
  const known = printers.find((printer) => printer.uri === uri);
  if (known) return { name: known.name, isNew: false };
  const name = freeName(title, new Set(printers.map((printer) => printer.name))) as PrinterName;
  // Version 0: never in the place of a printer that another log has just added under this name.
  const added = await accounting.propose({ name: "set-printer", by, printer: name, uri, title: title.slice(0, 64), version: 0 });
  return isRefusal(added) ? added : { name, isNew: true };
}

function countedPrint(
  { accounting }: Deps,
  uri: string,
  { at, number, impressions, title, user: named, twoSided }: LoggedPrint,
): CountedPrint {
  const user = named === "" ? undefined : accounting.ask({ name: "user-by-name", typed: named, present: true });
  return {
    ...{ job: jobFor(`${uri} ${number} ${at}`), number, at, named, title, impressions },
    ...(user ? { user: user.id } : {}),
    ...(twoSided ? { twoSided } : {}),
  };
}

/** Derives the job's id from a line of a log (UUID version 8): the same line is the same job, from any sender. */
function jobFor(line: string): JobId {
  const hash = createHash("sha256").update(line).digest("hex");
  return [hash.slice(0, 8), hash.slice(8, 12), `8${hash.slice(13, 16)}`, `8${hash.slice(17, 20)}`, hash.slice(20, 32)].join("-") as JobId;
}
