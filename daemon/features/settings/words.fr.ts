// Tous les textes français des réglages.
import { calendar } from "./words/calendar.fr.ts";
import { establishment } from "./words/establishment.fr.ts";
import { placeKinds } from "./words/place-kinds.fr.ts";
import { settingPlaces } from "./words/setting-places.fr.ts";
import { settingsPage } from "./words/settings-page.fr.ts";
import { sharing } from "./words/sharing.fr.ts";
import { undo } from "./words/undo.fr.ts";
import { vocabularies } from "./words/vocabularies.fr.ts";

export const words = {
  ...calendar,
  ...establishment,
  ...vocabularies,
  ...placeKinds,
  ...settingPlaces,
  ...settingsPage,
  ...sharing,
  ...undo,
};
