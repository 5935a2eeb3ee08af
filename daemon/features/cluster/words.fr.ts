// Tous les textes français de l'ensemble de boîtiers.
import { boxes } from "./words/boxes.fr.ts";
import { cluster } from "./words/cluster.fr.ts";

export const words = { ...boxes, ...cluster };
