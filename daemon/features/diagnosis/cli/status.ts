// Command `status`.

import { ProblemAnswer } from "#cli/client.ts";
import { type Context, command, flattenLines, type Lines } from "#cli/declare.ts";
import { translateKeyword } from "#cli/keywords.ts";
import { printerLabel } from "#features/printers/cli.ts";
import { formatBytes } from "#words/format.ts";
import { summarizeFindings } from "#words/problems/findings.ts";
import type { StatusView } from "../routes/status.ts";

export const statusCommand = command("status", {
  route: "GET /api/v1/status",
  show: async (context, status) => [await formatFindings(context, status), formatStatus(context, status)],
});

/**
 * `--json` does not ask for the findings: an update on trial is judged by it, and must not wait for other boxes.
 * A caller who does not get them is told so, and which boxes are shut out.
 */
async function formatFindings({ client, json, language, say }: Context, status: StatusView): Promise<Lines> {
  if (json) return undefined;
  try {
    const { findings } = await client.call("GET /api/v1/findings");
    const urgent = findings.filter(({ level }) => level === "needs");
    return [summarizeFindings(language, findings), urgent.map(({ sentence }) => `✗ ${sentence}`), ""];
  } catch (error) {
    return [
      `? ${say("findings.unknown")}`,
      error instanceof ProblemAnswer && `  ${error.message}`,
      status.shutOut?.map(({ name, why }) => `✗ ${say(`doctor.box-${why}`, { name })}`),
      "",
    ];
  }
}

function formatStatus({ say, date, pairs, table, language }: Context, status: StatusView): Lines {
  const { spool, store, books, printers, devices } = status;
  const { verified } = books;
  const translate = (keyword: string): string => translateKeyword(language, `device.${keyword}`, keyword);
  return [
    pairs([
      ["thing.box", `${status.name}  ${status.box}`],
      ["cli.head.version", status.version],
      ["cli.head.since", date(status.startedAt)],
      ["home.printing", status.ipps ?? status.ipp],
      ["admin.box.http", status.https ?? status.http],
      ["cli.head.jobs", say("cli.jobs-now", status.jobs)],
      ["cli.head.users", status.users],
      [
        "cli.head.spool",
        say("cli.of", { part: formatBytes(language, spool.bytes), whole: formatBytes(language, spool.most) }),
      ],
      ["cli.head.store", `${store.engine} ${store.revision}`],
      ["cli.head.books", `${books.rows} (+${books.behind})`],
      ["cli.head.verified", verified && flattenLines([date(verified.at), verified.sentence]).join("  ")],
    ]),
    printers.length > 0 && [
      "",
      table(printers, [
        ["thing.printer", "name"],
        ["cli.head.state", (printer) => printerLabel(language, printer)],
      ]),
    ],
    devices.length > 0 && [
      "",
      table(devices, [
        ["cli.head.device", "name"],
        ["cli.head.state", ({ kind, state }) => [translate(kind), translate(state)]],
      ]),
    ],
  ];
}
