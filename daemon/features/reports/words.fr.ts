// Tous les textes français des rapports.
import { overview } from "./words/overview.fr.ts";
import { reports } from "./words/reports.fr.ts";

export const words = { ...overview, ...reports };
