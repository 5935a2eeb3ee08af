// French texts for the console's pages for settings, prices, and changing several users' credit.

import type { Translation } from "#words/shape.ts";
import type { settingsPage as english } from "./settings-page.en.ts";

export const settingsPage: Translation<typeof english> = {
  "people.credit.reason": "Paiement",
  "settings.advanced": "Avancé",
  "price.from-day": "Appliquer dès {day}",
};
