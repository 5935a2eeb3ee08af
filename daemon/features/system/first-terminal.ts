// The terminal that the first run sets up beside the first printer.
import { giveDevice } from "../terminals/index.ts";
import { defined } from "../../domain/defined.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import type { Caller } from "../../http/handler.ts";
import type { PrinterName, TerminalName } from "../../domain/ids.ts";
import type { SystemContext } from "./service.ts";

/** The terminal of the first reader that works; devices are named after it: hall/keyboard-wedge. */
export async function readyReader(deps: SystemContext): Promise<TerminalName | undefined> {
  const reader = (await deps.status()).devices.find(
    ({ kind, state }) => kind === "reader" && state === "ready",
  );
  return reader?.name.split("/")[0] as TerminalName | undefined;
}

/** Puts the printer at the terminal of a working reader, or else makes a terminal for a reader that is plugged in. */
export async function setUpFirstTerminal(
  deps: SystemContext,
  printer: PrinterName,
  { by, language }: Pick<Caller, "by" | "language">,
): Promise<{ readonly terminal?: TerminalName; readonly restarts: false } | Refusal> {
  const reader = await readyReader(deps);
  if (reader === undefined) {
    const found = (await deps.terminals.unused()).find(({ kind, known }) => kind === "reader" && known);
    if (!found) return { restarts: false };
    // A terminal named after its printer: there is no other yet.
    const place = { name: printer as string as TerminalName, printers: [printer] };
    const made = await deps.accounting.execute({ name: "set-terminal", by, terminal: place });
    if (isRefusal(made)) return made;
    const { driver, vendorId, productId, serialNumber, port } = found;
    const device = { driver, vendorId, productId, ...defined({ serialNumber, port }) };
    const given = await giveDevice(deps, { terminal: place.name, by: by.name, language }, device);
    return isRefusal(given) ? given : { terminal: place.name, restarts: false };
  }
  const known = deps.accounting.query({ name: "terminals" }).find(({ name }) => name === reader);
  const printers = [...new Set([...(known?.printers ?? []), printer])];
  const terminal = await deps.accounting.execute({
    name: "set-terminal",
    by,
    terminal: { name: reader, printers },
  });
  return isRefusal(terminal) ? terminal : { terminal: reader, restarts: false };
}
