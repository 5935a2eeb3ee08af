// Tous les textes français des réglages.
import { establishment } from "./words/establishment.fr.ts";
import { settingPlaces } from "./words/setting-places.fr.ts";
import { settingsPage } from "./words/settings-page.fr.ts";

export const words = { ...establishment, ...settingPlaces, ...settingsPage };
