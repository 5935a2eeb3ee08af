// Tous les textes français du système.
import { about } from "./words/about.fr.ts";
import { box } from "./words/box.fr.ts";
import { establishment } from "./words/establishment.fr.ts";
import { firstRun } from "./words/first-run.fr.ts";
import { settingsPage } from "./words/settings-page.fr.ts";
import { services } from "./words/services.fr.ts";
import { settingPlaces } from "./words/setting-places.fr.ts";
import { system } from "./words/system.fr.ts";
import { updates } from "./words/updates.fr.ts";

export const words = {
  ...about,
  ...box,
  ...establishment,
  ...firstRun,
  ...settingsPage,
  ...services,
  ...settingPlaces,
  ...system,
  ...updates,
};
