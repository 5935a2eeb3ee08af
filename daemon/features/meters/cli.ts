// The `meter` commands: the devices' readings, and how long their toner lasts.
import { type Column, type Context, command, type Lines, noun, text } from "#cli/declare.ts";
import { detailCounters } from "#domain/printers/meter-reading.ts";
import type { ReadingView } from "#features/reports/routes.ts";
import { formatCount } from "#words/format.ts";
import { supplyLevelText, supplyName, tonerDaysText } from "#words/printing/supplies.ts";

/** How many daily readings are listed when no days are given. */
const readingsOfOneDevice = 31;

export const meterCommands = noun("meter", [
  command("list", {
    options: {
      printer: text("cli.option.meter-printer"),
      day: text("cli.option.meter-day").with({ conflicts: ["from", "to"] }),
      from: text("cli.option.from-day"),
      to: text("cli.option.to-day"),
    },
    route: "GET /api/v1/meter-readings",
    show(context, { readings, more }, { printer, day, from, to }) {
      const newest = readings.at(-1);
      if (newest && (printer ?? day ?? from ?? to) === undefined) return listLatest(context, newest.day);
      const shown = (day ?? from ?? to) ? readings : readings.slice(-readingsOfOneDevice);
      const hasMore = more || shown.length < readings.length;
      return [formatReadings(context, shown), hasMore && context.say("cli.meter.more")];
    },
  }),
  command("toner", {
    options: { printer: text("cli.option.meter-printer") },
    route: "GET /api/v1/toner",
    show: ({ say, list, language }, { supplies }) =>
      list(supplies, "supplies.none", [
        ["meter.device", "printer"],
        ["toner.supply", ({ name }) => supplyName(language, name)],
        ["toner.level", (supply) => supplyLevelText(language, supply)],
        [
          "toner.lasts",
          ({ days }) => (days === undefined ? say("toner.days.unknown") : tonerDaysText(language, days)),
        ],
        ["meter.day", "day"],
      ]),
  }),
]);

/** Lists each device's last reading up to `day`, also that of a device that has long been off. */
async function listLatest(context: Context, day: string): Promise<Lines> {
  const { readings, more } = await context.client.call("GET /api/v1/meter-readings", { query: { day } });
  return [formatReadings(context, readings), context.say(more ? "cli.meter.more" : "cli.meter.latest")];
}

function formatReadings({ say, table, language }: Context, readings: readonly ReadingView[]): Lines {
  if (readings.length === 0) return [say("meter.none"), say("meter.none.hint")];
  const counters = (["total", ...detailCounters, "pages"] as const)
    .filter((name) => readings.some((reading) => reading[name] !== undefined))
    .map(
      (name): Column<ReadingView> => [
        `meter.${name}`,
        (reading) => reading[name] !== undefined && formatCount(language, reading[name]),
        "right",
      ],
    );
  return table(readings, [
    ["meter.day", "day"],
    ["meter.device", "printer"],
    ["meter.serial", "serial"],
    ...counters,
    ["", (reading) => reading.break && say(`meter.break.${reading.break}`)],
  ]);
}
