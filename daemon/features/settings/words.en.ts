// All English texts of the settings.
import { calendar } from "./words/calendar.en.ts";
import { establishment } from "./words/establishment.en.ts";
import { placeKinds } from "./words/place-kinds.en.ts";
import { settingPlaces } from "./words/setting-places.en.ts";
import { settingsPage } from "./words/settings-page.en.ts";
import { sharing } from "./words/sharing.en.ts";
import { undo } from "./words/undo.en.ts";
import { vocabularies } from "./words/vocabularies.en.ts";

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
