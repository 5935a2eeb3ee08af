// Completes the capabilities of a printer that does not say whether it has colour, from another source.
import { withKnownColor } from "#domain/printers/printer-capabilities.ts";
import type { PrinterDevice } from "./driver-interface.ts";

/** Wraps a device. `ask` resolves to undefined if it cannot tell, and its last answer then holds. */
export function withColorAnswer(
  device: PrinterDevice,
  ask: (signal: AbortSignal) => Promise<boolean | undefined>,
): PrinterDevice {
  let hasColor: boolean | undefined;
  return {
    ...device,
    async capabilities(signal) {
      const reported = await device.capabilities(signal);
      hasColor = reported.colorUnknown ? ((await ask(signal)) ?? hasColor) : undefined;
      return withKnownColor(reported, hasColor);
    },
    print(order, watcher) {
      // The driver knows of no colour, and would refuse a job that demands it.
      const color = hasColor && order.ticket.color === "color" ? "auto" : order.ticket.color;
      return device.print({ ...order, ticket: { ...order.ticket, color } }, watcher);
    },
  };
}
