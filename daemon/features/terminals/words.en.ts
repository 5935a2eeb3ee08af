// All English texts of the terminals feature.
import { terminalConsole } from "./words/console.en.ts";
import { kiosk } from "./words/kiosk.en.ts";
import { paymentDevices } from "./words/payment-devices.en.ts";
import { photocopy } from "./words/photocopy.en.ts";
import { readers } from "./words/readers.en.ts";
import { simulation } from "./words/simulation.en.ts";
import { terminal } from "./words/terminals.en.ts";

export const words = {
  ...terminalConsole,
  ...kiosk,
  ...paymentDevices,
  ...photocopy,
  ...readers,
  ...simulation,
  ...terminal,
};
