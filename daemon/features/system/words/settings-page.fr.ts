// Réglages, prix et crédit de plusieurs personnes, dans la console.
import type { settingsPage as source } from "./settings-page.en.ts";
import type { Translation } from "../../../words/shape.ts";

export const settingsPage: Translation<typeof source> = {
  "people.credit": "Ajouter du crédit",
  "people.credit.reason": "Dotation",
  "price.from-day": "Appliquer dès {day}",
  "settings.usual": "L'essentiel",
  "settings.advanced": "Avancé",
};
