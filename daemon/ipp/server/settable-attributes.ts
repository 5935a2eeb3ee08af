// The printer attributes that an administrator may set over IPP, each with its queue field. Everything else
// is set in the console.
import type { QueueChange } from "./print-service-interface.ts";

export const queueFieldByAttribute: Readonly<Record<string, keyof QueueChange>> = {
  "printer-location": "location",
  "printer-message-from-operator": "notice",
};
export const settablePrinterAttributes = Object.keys(queueFieldByAttribute);
