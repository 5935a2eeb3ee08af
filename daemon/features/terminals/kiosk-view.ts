// What the page of a kiosk is told about its terminal and the printers beside it.
import type { Core } from "../../core.ts";
import { noTerminal } from "./find-terminal.ts";
import type { PrinterName, TerminalName } from "../../domain/ids.ts";
import type { Refusal } from "../../domain/refusal.ts";
import { pageAddress, printAddress } from "../../runtime/addresses.ts";
import type { KioskView } from "./routes/kiosk.ts";
import { printerTitles, titleOf } from "../../http/printer-titles.ts";
import { presenceCode } from "./presence-code.ts";
import type { TerminalsContext } from "./service.ts";

export async function kioskView(deps: TerminalsContext, name: TerminalName): Promise<KioskView | Refusal> {
  const terminal = deps.accounting.query({ name: "terminal", terminal: name });
  if (!terminal) return noTerminal(name);
  const { ipp, ipps, http, https } = deps.addresses();
  const queues = deps.accounting.query({ name: "queues" });
  const usual = deps.accounting.query({ name: "default-queue" });
  const here = [usual, ...queues].find((queue) =>
    queue?.printers.some((printer) => terminal.printers.includes(printer)),
  );
  return {
    terminal: name,
    currency: deps.currency,
    zone: deps.zone,
    printers: besideOf(deps, name),
    printerTitles: printerTitles(deps),
    ...(here ? { uri: printAddress(ipps ?? ipp, here.name) } : {}),
    portal: portalAddress(deps, https ?? http, terminal.printers),
    simulated: deps.terminals.simulated(name),
  };
}

/** Opened by a phone's camera: the portal, with the printer beside this screen chosen. */
function portalAddress(deps: Core, listening: string, printers: readonly PrinterName[]): string {
  const url = new URL(pageAddress(listening, new URL(listening).hostname));
  const [printer, ...others] = printers;
  if (printer === undefined || others.length > 0) return url.href;
  url.search = new URLSearchParams({ printer, code: presenceCode(deps, printer) }).toString();
  return url.href;
}

/** Last known condition of the printers beside it. */
export const besideOf = (deps: TerminalsContext, name: TerminalName): KioskView["printers"] =>
  (deps.accounting.query({ name: "terminal", terminal: name })?.printers ?? []).map((printer) => {
    const { state, reasons } = deps.printers.condition(printer);
    return { name: printer, ...titleOf(deps, printer), state, reasons: [...reasons] };
  });
