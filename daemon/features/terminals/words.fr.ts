// Tous les textes français des terminaux.
import { kiosk } from "./words/kiosk.fr.ts";
import { readers } from "./words/readers.fr.ts";
import { simulation } from "./words/simulation.fr.ts";
import { terminal } from "./words/terminals.fr.ts";

export const words = { ...kiosk, ...readers, ...simulation, ...terminal };
