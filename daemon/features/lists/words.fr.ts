// Tous les textes français des listes importées.
import { imports } from "./words/imports.fr.ts";
import { listReading } from "./words/list-reading.fr.ts";
import { listedCredit } from "./words/listed-credit.fr.ts";
import { moving } from "./words/moving.fr.ts";

export const words = { ...imports, ...listReading, ...listedCredit, ...moving };
