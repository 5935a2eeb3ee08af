// Tous les textes français des terminaux.
import { terminalConsole } from "./words/console.fr.ts";
import { kiosk } from "./words/kiosk.fr.ts";
import { paymentDevices } from "./words/payment-devices.fr.ts";
import { photocopy } from "./words/photocopy.fr.ts";
import { readers } from "./words/readers.fr.ts";
import { simulation } from "./words/simulation.fr.ts";
import { terminal } from "./words/terminals.fr.ts";

export const words = {
  ...terminalConsole,
  ...kiosk,
  ...paymentDevices,
  ...photocopy,
  ...readers,
  ...simulation,
  ...terminal,
};
