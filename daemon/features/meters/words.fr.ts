// French texts for toner forecasts and the `meter` commands.

import type { Translation } from "#words/shape.ts";
import type { meters as english } from "./words.en.ts";

export const meters: Translation<typeof english> = {
  "toner.supply": "Consommable",
  "toner.level": "Niveau",
  "toner.lasts": "Durée restante",
  "toner.days.unknown": "pas encore connue",
  "toner.order": "Commander par e-mail",
  "cli.help.meter": "Relevés des compteurs et toner",
  "cli.help.meter.list": "Lister les relevés quotidiens des appareils",
  "cli.help.meter.toner": "Afficher les jours restant à chaque toner",
  "cli.option.meter-day": "Le relevé de chaque appareil ce jour-là, par exemple 2026-11-30",
  "cli.meter.latest":
    "Ce sont les derniers relevés. Pour les précédents, utilisez --printer, --day ou --from.",
  "cli.meter.more": "Les relevés plus anciens sont omis. Choisissez des jours avec --from et --to.",
};
