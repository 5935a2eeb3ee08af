// Builds the support bundle, a file of diagnostics. It contains no card numbers, sign-in codes, document
// titles or secret keys, but does contain administrators' logins.

import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { Core } from "#core.ts";
import { buildSettingView } from "#features/settings/index.ts";
import type { FileAnswer } from "#http/handler.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import { buildTar } from "#runtime/formats/tar.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import { describeMachine } from "#runtime/machine.ts";
import type { Language } from "#words/index.ts";
import { listFindings } from "./findings.ts";
import { type DiagnosticFiles, listBoxesToAsk } from "./other-boxes.ts";
import type { DiagnosisContext } from "./service.ts";
import { buildStatusView } from "./status-view.ts";

const compress = promisify(gzip);
/**
 * Size limit of the log in the support bundle: a day or two of a busy box, and small enough to send by mail.
 */
const maxLogBytes = 4 * 1024 ** 2;

/** Each other box adds its last hours, and only so many boxes do, voters first. */
const maxOtherLogBytes = 1024 ** 2;
const maxOtherBoxes = 10;

export async function packDiagnostics(context: DiagnosisContext, language: Language): Promise<FileAnswer> {
  const files = {
    ...(await gatherOwnFiles(context, maxLogBytes)),
    "findings.json": toRedactedJson(await listFindings(context, language)),
    ...(await fetchOthersFiles(context)),
  };
  const at = context.clock.now();
  const name = `quoin-${(await context.status()).name}-${at}.tar.gz`;
  return { name, type: "application/gzip", body: await compress(buildTar(files, Math.floor(at / 1000))) };
}

export const gatherForOtherBox = (context: DiagnosisContext): Promise<DiagnosticFiles> =>
  gatherOwnFiles(context, maxOtherLogBytes);

async function gatherOwnFiles(context: DiagnosisContext, logBytes: number): Promise<DiagnosticFiles> {
  const status = await context.status();
  return {
    "status.json": toRedactedJson(buildStatusView(context, status)),
    "links.json": toRedactedJson(context.cluster.contact()),
    "settings.json": toRedactedJson(
      await mapInTurns(context.settings.list(), (state) => buildSettingView(state, "en")),
    ),
    "printers.json": toRedactedJson(await listPrinterDiagnostics(context, status.printers)),
    "machine.json": toRedactedJson(describeMachine()),
    "log.ndjson": await readRecentLog(context, logBytes),
  };
}

async function fetchOthersFiles(context: DiagnosisContext): Promise<DiagnosticFiles> {
  const folders = listBoxesToAsk(context)
    .sort((a, b) => Number(b.role === "voter") - Number(a.role === "voter"))
    .slice(0, maxOtherBoxes)
    .map(async ({ id }) => {
      const files = (await context.otherBoxes.fetchDiagnostics(id)) ?? {
        "missing.txt": "Download the diagnostics in the console of this box.\n",
      };
      return Object.entries(files).map(([name, text]) => [`box-${encodeURIComponent(id)}/${name}`, text]);
    });
  return Object.fromEntries((await Promise.all(folders)).flat());
}

const toRedactedJson = (value: unknown): string =>
  stripUrlCredentials(`${JSON.stringify(value, undefined, 2)}\n`);

const listPrinterDiagnostics = (
  { accounting }: Core,
  conditions: readonly { readonly name: string }[],
): Promise<object[]> =>
  mapInTurns(accounting.query({ name: "printers" }), ({ snmp: _, login, accounting: code, ...printer }) => ({
    ...printer,
    accounting: code && { make: code.make, payers: code.payers },
    hasLogin: login && true,
    condition: conditions.find(({ name }) => name === printer.name),
  }));

/** Leaves out security events, which tell who signed in when and from where. */
async function readRecentLog({ logFiles }: DiagnosisContext, maxBytes: number): Promise<string> {
  const lines: string[] = [];
  let bytes = 0;
  for await (const line of logFiles.general.newestFirst()) {
    bytes += Buffer.byteLength(line) + 1;
    if (bytes > maxBytes) break;
    lines.push(line);
  }
  return stripUrlCredentials(lines.reverse().join("\n"));
}
