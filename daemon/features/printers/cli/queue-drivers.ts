// The `queue` options and commands for printer manufacturers' drivers. They tie a queue to a driver, or make
// a queue raw (it passes documents on unconverted). They also deal with overruns: jobs that printed more than
// was reserved for them.

import type { Cli, RunCommand } from "../../../cli/context.ts";
import { formatTable } from "../../../cli/text-columns.ts";
import { defined } from "../../../domain/defined.ts";
import type { QueueDriver } from "../../../domain/printers/queue-driver.ts";
import { type Language, say } from "../../../words/index.ts";
import type { OverrunView } from "../routes/drivers.ts";

const languages = {
  postscript: "application/postscript",
  pdf: "application/pdf",
  pcl: "application/vnd.hp-PCL",
  pclxl: "application/vnd.hp-PCLXL",
} as const;
type LanguageName = keyof typeof languages;

export const buildDriverOptions = (language: Language) =>
  ({
    driver: { type: "string", describe: say(language, "cli.option.queue-driver") },
    "driver-language": {
      choices: Object.keys(languages) as LanguageName[],
      default: "postscript" as LanguageName,
      describe: say(language, "cli.option.queue-language"),
    },
    raw: { type: "boolean", describe: say(language, "cli.option.queue-raw") },
  }) as const;

interface DriverArguments {
  readonly driver: string | undefined;
  readonly "driver-language": LanguageName;
  readonly raw: boolean | undefined;
}

/** Converts the driver options of the command line to the fields of a queue. */
export function toDriverFields(args: DriverArguments): {
  driver?: Pick<QueueDriver, "name" | "language"> | false;
  raw?: boolean;
} {
  const { driver: name, "driver-language": language, raw } = args;
  return defined({
    driver: name === undefined ? undefined : name !== "" && { name, language: languages[language] },
    raw,
  });
}

export const overrunCommands = (queue: Cli, run: RunCommand, language: Language): Cli =>
  queue
    .command(
      "overruns",
      say(language, "cli.help.queue.overruns"),
      (y) => y,
      run(async (context) => {
        const value = await context.client.call("GET /api/v1/overruns", {});
        return { value, lines: formatOverrunTable(context.language, value.overruns) };
      }),
    )
    .command(
      "forgive <job>",
      say(language, "cli.help.queue.forgive"),
      (y) => y.positional("job", { type: "string", demandOption: true }),
      run(async (context, { job }) => {
        const value = await context.client.call("DELETE /api/v1/overruns/{job}", { params: { job } });
        return { value, lines: [say(context.language, "cli.overrun-cleared")] };
      }),
    );

function formatOverrunTable(language: Language, overruns: readonly OverrunView[]): string[] {
  if (overruns.length === 0) return [say(language, "cli.no-overruns")];
  const heads = [
    "cli.head.overrun.job",
    "thing.user",
    "thing.printer",
    "cli.head.overrun.counted",
    "cli.head.overrun.reserved",
  ] as const;
  return formatTable(
    heads.map((head) => say(language, head)),
    overruns.map(({ job, login = "", printer, counted, reserved }) => [
      job,
      login,
      printer,
      String(counted),
      String(reserved),
    ]),
  );
}
