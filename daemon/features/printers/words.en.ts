// All English texts of printers, queues and prices.
import { adding } from "./words/adding.en.ts";
import { calibration } from "./words/calibration.en.ts";
import { discovery } from "./words/discovery.en.ts";
import { drivers } from "./words/drivers.en.ts";
import { places } from "./words/places.en.ts";
import { printOptions } from "./words/print-options.en.ts";
import { printer } from "./words/printers.en.ts";

export const words = {
  ...adding,
  ...calibration,
  ...discovery,
  ...drivers,
  ...places,
  ...printer,
  ...printOptions,
} as const;
