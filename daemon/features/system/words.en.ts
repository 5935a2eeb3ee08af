// All English texts of the system feature.
import { about } from "./words/about.en.ts";
import { box } from "./words/box.en.ts";
import { establishment } from "./words/establishment.en.ts";
import { firstRun } from "./words/first-run.en.ts";
import { settingsPage } from "./words/settings-page.en.ts";
import { services } from "./words/services.en.ts";
import { settingPlaces } from "./words/setting-places.en.ts";
import { system } from "./words/system.en.ts";
import { updates } from "./words/updates.en.ts";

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
