// Command `status`.

import type { Cli, Context, RunCommand } from "../../../cli/context.ts";
import { translateKeyword } from "../../../cli/keywords.ts";
import { formatPairs, formatTable } from "../../../cli/text-columns.ts";
import { formatBytes } from "../../../words/format.ts";
import { type Language, say } from "../../../words/index.ts";
import { printerLabel } from "../../printers/cli.ts";
import type { StatusView } from "../routes/status.ts";

export const statusCommand = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command(
    "status",
    say(language, "cli.help.status"),
    (y) => y,
    run(async (context) => {
      const status = await context.client.call("GET /api/v1/status", {});
      return { value: status, lines: formatStatus(context, status) };
    }),
  );

function formatStatus(context: Context, status: StatusView): string[] {
  const { language } = context;
  const pairs = formatPairs([
    [say(language, "thing.box"), `${status.name}  ${status.box}`],
    [say(language, "cli.head.version"), status.version],
    [say(language, "cli.head.since"), context.date(status.startedAt)],
    [say(language, "home.printing"), status.ipp],
    status.ipps === undefined ? undefined : [say(language, "home.printing-safe"), status.ipps],
    ["HTTP", status.http],
    [
      say(language, "cli.head.jobs"),
      say(language, "cli.jobs-now", {
        held: status.jobs.held,
        unclaimed: status.jobs.unclaimed,
        printing: status.jobs.printing,
      }),
    ],
    [say(language, "cli.head.users"), String(status.users)],
    [
      say(language, "cli.head.spool"),
      say(language, "cli.of", {
        part: formatBytes(language, status.spool.bytes),
        whole: formatBytes(language, status.spool.most),
      }),
    ],
    [say(language, "cli.head.store"), `${status.store.engine} ${status.store.revision}`],
    [say(language, "cli.head.books"), `${status.books.rows} (+${status.books.behind})`],
    status.books.verified === undefined
      ? undefined
      : [say(language, "cli.head.verified"), formatVerification(context, status.books.verified)],
  ]);
  const printers = status.printers.map((printer) => [printer.name, printerLabel(language, printer)]);
  const devices = status.devices.map((device) => [device.name, deviceLabel(language, device)]);
  return [
    ...(status.shutOut ?? []).map(({ name, why }) => say(language, `doctor.box-${why}`, { name })),
    ...pairs,
    ...(printers.length === 0
      ? []
      : ["", ...formatTable([say(language, "thing.printer"), say(language, "cli.head.state")], printers)]),
    ...(devices.length === 0
      ? []
      : ["", ...formatTable([say(language, "cli.head.device"), say(language, "cli.head.state")], devices)]),
  ];
}

const formatVerification = (
  context: Context,
  { at, sentence }: NonNullable<StatusView["books"]["verified"]>,
): string => [context.date(at), ...(sentence === undefined ? [] : [sentence])].join("  ");

/** Names the kind and the state of a device; unknown keywords are shown as they are. */
const deviceLabel = (
  language: Language,
  { kind, state }: { readonly kind: string; readonly state: string },
): string =>
  `${translateKeyword(language, `device.${kind}`, kind)}, ${translateKeyword(language, `device.${state}`, state)}`;
