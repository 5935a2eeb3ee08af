// Tous les textes français des imprimantes, des files et des tarifs.
import { adding } from "./words/adding.fr.ts";
import { calibration } from "./words/calibration.fr.ts";
import { discovery } from "./words/discovery.fr.ts";
import { drivers } from "./words/drivers.fr.ts";
import { places } from "./words/places.fr.ts";
import { printOptions } from "./words/print-options.fr.ts";
import { printer } from "./words/printers.fr.ts";

export const words = {
  ...adding,
  ...calibration,
  ...discovery,
  ...drivers,
  ...places,
  ...printer,
  ...printOptions,
};
