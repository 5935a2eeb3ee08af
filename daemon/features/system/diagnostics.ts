// The bundle for support. It holds no card, code, title or key; logins of administrators are in it.
import type { Core } from "../../core.ts";
import { tarOf } from "../../runtime/tar.ts";
import { machine } from "../../runtime/machine.ts";
import { findings } from "./findings.ts";
import { settingView } from "./settings-view.ts";
import { statusView } from "./status-view.ts";
import type { FileAnswer } from "../../http/handler.ts";
import type { Language } from "../../words/index.ts";
import { gzip } from "node:zlib";
import { promisify } from "node:util";
import { withoutLogins } from "../../runtime/log.ts";
import type { SystemContext } from "./service.ts";

const compress = promisify(gzip);
/** A day or two of a busy box; what a mail takes. */
const mostLogBytes = 4 * 1024 ** 2;

export async function packDiagnostics(deps: SystemContext, language: Language): Promise<FileAnswer> {
  const status = await deps.status();
  const files = {
    "status.json": json(statusView(deps, status)),
    "findings.json": json(await findings(deps, status, language)),
    "settings.json": json(deps.settings.list().map((state) => settingView(state, "en"))),
    "printers.json": json(printersOf(deps, status.printers)),
    "machine.json": json(machine()),
    "log.ndjson": await newestLog(deps),
  };
  const at = deps.clock.now();
  const name = `quoin-${status.name}-${at}.tar.gz`;
  return { name, type: "application/gzip", body: await compress(tarOf(files, Math.floor(at / 1000))) };
}

const json = (value: unknown): string => withoutLogins(`${JSON.stringify(value, undefined, 2)}\n`);

const printersOf = ({ accounting }: Core, conditions: readonly { readonly name: string }[]): object[] =>
  accounting.query({ name: "printers" }).map(({ snmp: _, ...printer }) => ({
    ...printer,
    condition: conditions.find(({ name }) => name === printer.name),
  }));

async function newestLog({ kept }: SystemContext): Promise<string> {
  const lines: string[] = [];
  let bytes = 0;
  for await (const line of kept.newestFirst()) {
    bytes += Buffer.byteLength(line) + 1;
    if (bytes > mostLogBytes) break;
    lines.push(line);
  }
  return withoutLogins(lines.reverse().join("\n"));
}
