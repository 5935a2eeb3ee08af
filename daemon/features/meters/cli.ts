// The `meter` commands: the devices' readings, and how long their toner lasts.
import type { Cli, Context, RunCommand } from "../../cli/context.ts";
import { formatTable } from "../../cli/text-columns.ts";
import { defined } from "../../domain/defined.ts";
import { detailCounters } from "../../domain/printers/meter-reading.ts";
import { formatCount } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import { supplyLevelText, supplyName, tonerDaysText } from "../../words/supplies.ts";
import type { ReadingView, TonerView } from "./routes.ts";

/** How many daily readings are listed when no days are given. */
const readingsOfOneDevice = 31;

const textOption = (describe: string) => ({ type: "string", requiresArg: true, describe }) as const;

export const meterCommands = (cli: Cli, run: RunCommand, language: Language): Cli =>
  cli.command("meter", say(language, "cli.help.meter"), (verbs) =>
    verbs
      .command(
        "list",
        say(language, "cli.help.meter.list"),
        (y) =>
          y
            .option("printer", textOption(say(language, "cli.option.meter-printer")))
            .option("day", textOption(say(language, "cli.option.meter-day")))
            .option("from", textOption(say(language, "cli.option.from-day")))
            .option("to", textOption(say(language, "cli.option.to-day")))
            .conflicts("day", ["from", "to"]),
        run(async (context, { printer, day, from, to }) => {
          const query = defined({ printer, day, from, to });
          const value = await context.client.call("GET /api/v1/meter-readings", { query });
          const newest = value.readings.at(-1);
          if (newest && Object.keys(query).length === 0)
            return { value, lines: await listLatest(context, newest.day) };
          const shown = (day ?? from ?? to) ? value.readings : value.readings.slice(-readingsOfOneDevice);
          const more =
            value.more || shown.length < value.readings.length
              ? [say(context.language, "cli.meter.more")]
              : [];
          return { value, lines: [...formatReadings(context.language, shown), ...more] };
        }),
      )
      .command(
        "toner",
        say(language, "cli.help.meter.toner"),
        (y) => y.option("printer", textOption(say(language, "cli.option.meter-printer"))),
        run(async (context, { printer }) => {
          const value = await context.client.call("GET /api/v1/toner", { query: defined({ printer }) });
          return { value, lines: formatToner(context.language, value.supplies) };
        }),
      )
      .demandCommand(1, say(language, "cli.usage.verb")),
  );

/** Lists each device's last reading up to `day`, also that of a device that has long been off. */
async function listLatest({ client, language }: Context, day: string): Promise<string[]> {
  const { readings, more } = await client.call("GET /api/v1/meter-readings", { query: { day } });
  return [...formatReadings(language, readings), say(language, more ? "cli.meter.more" : "cli.meter.latest")];
}

function formatReadings(language: Language, readings: readonly ReadingView[]): string[] {
  if (readings.length === 0) return [say(language, "meter.none"), say(language, "meter.none.hint")];
  const counters = (["total", ...detailCounters, "pages"] as const).filter((name) =>
    readings.some((reading) => reading[name] !== undefined),
  );
  return formatTable(
    [
      ...(["day", "device", "serial", ...counters] as const).map((name) => say(language, `meter.${name}`)),
      "",
    ],
    readings.map((reading) => [
      reading.day,
      reading.printer,
      reading.serial ?? "",
      ...counters.map((name) => (reading[name] === undefined ? "" : formatCount(language, reading[name]))),
      reading.break ? say(language, `meter.break.${reading.break}`) : "",
    ]),
    ["left", "left", "left", ...counters.map(() => "right" as const), "left"],
  );
}

function formatToner(language: Language, supplies: readonly TonerView[]): string[] {
  if (supplies.length === 0) return [say(language, "supplies.none")];
  return formatTable(
    (["meter.device", "toner.supply", "toner.level", "toner.lasts", "meter.day"] as const).map((key) =>
      say(language, key),
    ),
    supplies.map((supply) => [
      supply.printer,
      supplyName(language, supply.name),
      supplyLevelText(language, supply),
      supply.days === undefined ? say(language, "toner.days.unknown") : tonerDaysText(language, supply.days),
      supply.day,
    ]),
  );
}
