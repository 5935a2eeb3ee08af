// The terminal that the first-run wizard sets up next to the first printer.

import { defined } from "#domain/defined.ts";
import type { PrinterName, TerminalName } from "#domain/ids.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { addTerminalDevice } from "#features/terminals/index.ts";
import type { Caller } from "#http/handler.ts";
import type { FirstRunContext } from "./service.ts";

/**
 * Returns the terminal that the first working card reader belongs to. The terminal's name is the first part
 * of the reader's device name: `hall` in `hall/keyboard-wedge`.
 */
export async function findReaderTerminal(context: FirstRunContext): Promise<TerminalName | undefined> {
  const reader = (await context.status()).devices.find(
    ({ kind, state }) => kind === "reader" && state === "ready",
  );
  return reader?.name.split("/")[0] as TerminalName | undefined;
}

/**
 * Assigns the printer to the terminal that has a working card reader. If there is no such terminal, creates
 * one for a card reader that is plugged in. A library gets one in any case, for its screen and its coins.
 */
export async function setUpFirstTerminal(
  context: FirstRunContext,
  printer: PrinterName,
  { by, language }: Pick<Caller, "by" | "language">,
): Promise<{ readonly terminal?: TerminalName; readonly restarts: false } | Refusal> {
  const reader = await findReaderTerminal(context);
  if (reader === undefined) {
    const found = (await context.terminals.unused()).find(({ kind, known }) => kind === "reader" && known);
    const isLibrary = context.accounting.query({ name: "establishment" })?.kind === "library";
    const needsOne = isLibrary && context.accounting.query({ name: "terminals" }).length === 0;
    if (!found && !needsOne) return { restarts: false };
    // This is the first terminal, so name it after its printer.
    const place = { name: printer as string as TerminalName, printers: [printer] };
    const made = await context.accounting.execute({ name: "set-terminal", by, terminal: place });
    if (isRefusal(made)) return made;
    if (!found) return { terminal: place.name, restarts: false };
    const { driver, vendorId, productId, serialNumber, port } = found;
    const device = { driver, vendorId, productId, ...defined({ serialNumber, port }) };
    const outcome = await addTerminalDevice(context, { terminal: place.name, by, language }, device);
    return isRefusal(outcome) ? outcome : { terminal: place.name, restarts: false };
  }
  const known = context.accounting.query({ name: "terminals" }).find(({ name }) => name === reader);
  const printers = [...new Set([...(known?.printers ?? []), printer])];
  const terminal = await context.accounting.execute({
    name: "set-terminal",
    by,
    terminal: { name: reader, printers },
  });
  return isRefusal(terminal) ? terminal : { terminal: reader, restarts: false };
}
