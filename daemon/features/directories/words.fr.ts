// Tous les textes français des annuaires.
import { clouds } from "./words/clouds.fr.ts";
import { sources } from "./words/sources.fr.ts";

export const words = { ...clouds, ...sources };
