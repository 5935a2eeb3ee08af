// The list of all drivers. Add new ones here; no driver registers itself.

import { twoLineDisplay } from "./displays/two-lines/driver.ts";
import type { Driver } from "./driver-interface.ts";
import { numberPad } from "./keypads/number-pad/driver.ts";
import { cardDispenser } from "./payments/card-dispenser/driver.ts";
import { simulatedDispenser } from "./payments/card-dispenser/simulated.ts";
import { cctalk } from "./payments/cctalk/driver.ts";
import { simulatedCoins } from "./payments/cctalk/simulated.ts";
import { mdbCardTerminal } from "./payments/mdb/card-terminal.ts";
import { mdbVending } from "./payments/mdb/vending.ts";
import { keyboardWedge } from "./readers/keyboard-wedge/driver.ts";
import { networkLine } from "./readers/network-line/driver.ts";
import { pcscReader } from "./readers/pcsc/driver.ts";
import { serialLine } from "./readers/serial-line/driver.ts";
import { simulatedKeypad } from "./simulated/keypad.ts";
import { simulatedReader } from "./simulated/reader.ts";

const realDrivers: readonly Driver[] = [
  serialLine,
  keyboardWedge,
  pcscReader,
  networkLine,
  numberPad,
  twoLineDisplay,
  cctalk,
  mdbCardTerminal,
  mdbVending,
  cardDispenser,
];
const simulatedDrivers: readonly Driver[] = [
  simulatedReader,
  simulatedKeypad,
  simulatedCoins,
  simulatedDispenser,
];

/** Lists the drivers; simulated ones exist only where the settings switch them on. */
export const listDrivers = (settings: { readonly simulated: boolean }): readonly Driver[] =>
  settings.simulated ? [...realDrivers, ...simulatedDrivers] : realDrivers;
