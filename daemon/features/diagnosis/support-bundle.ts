// Builds the support bundle, a file of diagnostics. It contains no card numbers, sign-in codes, document
// titles or secret keys, but does contain administrators' logins.

import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { Core } from "../../core.ts";
import type { FileAnswer } from "../../http/handler.ts";
import { stripUrlCredentials } from "../../runtime/log.ts";
import { describeMachine } from "../../runtime/machine.ts";
import { buildTar } from "../../runtime/tar.ts";
import type { Language } from "../../words/index.ts";
import { listFindings } from "./findings.ts";
import type { DiagnosisContext } from "./service.ts";
import { buildSettingView } from "../settings/index.ts";
import { buildStatusView } from "./status-view.ts";
import { mapInTurns } from "../../runtime/event-loop.ts";

const compress = promisify(gzip);
/**
 * Size limit of the log in the support bundle: a day or two of a busy box, and small enough to send by mail.
 */
const maxLogBytes = 4 * 1024 ** 2;

export async function packDiagnostics(context: DiagnosisContext, language: Language): Promise<FileAnswer> {
  const status = await context.status();
  const files = {
    "status.json": toRedactedJson(buildStatusView(context, status)),
    "findings.json": toRedactedJson(await listFindings(context, status, language)),
    "settings.json": toRedactedJson(
      await mapInTurns(context.settings.list(), (state) => buildSettingView(state, "en")),
    ),
    "printers.json": toRedactedJson(await listPrinterDiagnostics(context, status.printers)),
    "machine.json": toRedactedJson(describeMachine()),
    "log.ndjson": await readRecentLog(context),
  };
  const at = context.clock.now();
  const name = `quoin-${status.name}-${at}.tar.gz`;
  return { name, type: "application/gzip", body: await compress(buildTar(files, Math.floor(at / 1000))) };
}

const toRedactedJson = (value: unknown): string =>
  stripUrlCredentials(`${JSON.stringify(value, undefined, 2)}\n`);

const listPrinterDiagnostics = (
  { accounting }: Core,
  conditions: readonly { readonly name: string }[],
): Promise<object[]> =>
  mapInTurns(accounting.query({ name: "printers" }), ({ snmp: _, ...printer }) => ({
    ...printer,
    condition: conditions.find(({ name }) => name === printer.name),
  }));

/** Leaves out security events, which tell who signed in when and from where. */
async function readRecentLog({ logFiles }: DiagnosisContext): Promise<string> {
  const lines: string[] = [];
  let bytes = 0;
  for await (const line of logFiles.general.newestFirst()) {
    bytes += Buffer.byteLength(line) + 1;
    if (bytes > maxLogBytes) break;
    lines.push(line);
  }
  return stripUrlCredentials(lines.reverse().join("\n"));
}
