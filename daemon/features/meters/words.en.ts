// English texts for toner forecasts and the `meter` commands.

export const meters = {
  "toner.supply": "Supply",
  "toner.level": "Level",
  "toner.lasts": "Lasts",
  "toner.days.unknown": "not known yet",
  "toner.order": "Order by e-mail",
  "cli.help.meter": "Meter readings and toner",
  "cli.help.meter.list": "List the devices' daily readings",
  "cli.help.meter.toner": "Show how many days each toner lasts",
  "cli.option.meter-day": "Each device's reading of this day, such as 2026-11-30",
  "cli.meter.latest": "These are the latest readings. For earlier ones, use --printer, --day or --from.",
  "cli.meter.more": "Older readings are left out. Choose days with --from and --to.",
} as const;
