// Builds the view that a kiosk page gets of its terminal and the printers beside it.

import { defined } from "#domain/defined.ts";
import type { PrinterName, TerminalName } from "#domain/ids.ts";
import type { Refusal } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { findServiceWithOwnPasswords } from "#features/sign-in/index.ts";
import { printerTitleOf, printerTitles } from "#http/printer-titles.ts";
import { printAddress } from "#runtime/network/addresses.ts";
import { refuseUnknownTerminal } from "./find-terminal.ts";
import { currentPresenceCode } from "./rotating-qr-code.ts";
import type { KioskView } from "./routes/kiosk.ts";
import type { TerminalsContext } from "./service.ts";

export async function buildKioskView(
  context: TerminalsContext,
  name: TerminalName,
): Promise<KioskView | Refusal> {
  const terminal = context.accounting.query({ name: "terminal", terminal: name });
  if (!terminal) return refuseUnknownTerminal(name);
  context.terminals.noteScreen(name);
  const { ipp, ipps } = context.addresses();
  const queues = context.accounting.query({ name: "queues" });
  const defaultQueue = context.accounting.query({ name: "default-queue" });
  const localQueue = [defaultQueue, ...queues].find((queue) =>
    queue?.printers.some((printer) => terminal.printers.includes(printer)),
  );
  const simulated = context.terminals.simulated(name);
  const devices = context.terminals.devices(name);
  return {
    terminal: name,
    currency: context.currency,
    zone: context.zone,
    printers: listTerminalPrinters(context, name),
    printerTitles: printerTitles(context),
    ...(localQueue ? { uri: printAddress(ipps ?? ipp, localQueue.name) } : {}),
    ...(context.config.library.url !== undefined && { libraryCards: true }),
    ...defined({ signInService: findServiceWithOwnPasswords(context) }),
    portal: buildPortalUrl(context, terminal.printers),
    simulated,
    hasReader: simulated || devices.some(({ kind }) => kind === "reader"),
    hasKeypad: !simulated && devices.some(({ kind, state }) => kind === "keypad" && state === "ready"),
    placesToPay: {
      ...context.accounting.query({ name: "places-to-pay" }),
      coins: context.paymentDevices.coinAcceptorAt(name)?.coins !== undefined,
    },
  };
}

/**
 * Builds the portal URL for the kiosk's QR code. If the terminal has exactly one printer, the URL preselects
 * it.
 */
function buildPortalUrl(context: TerminalsContext, printers: readonly PrinterName[]): string {
  const url = new URL(boxOrigin(context, "site"));
  const [printer, ...others] = printers;
  if (printer === undefined || others.length > 0) return url.href;
  url.search = new URLSearchParams({ printer, code: currentPresenceCode(context, printer) }).toString();
  return url.href;
}

/** Lists a terminal's printers with their last known condition. */
export const listTerminalPrinters = (context: TerminalsContext, name: TerminalName): KioskView["printers"] =>
  (context.accounting.query({ name: "terminal", terminal: name })?.printers ?? []).map((printer) => {
    const { state, reasons } = context.printers.condition(printer);
    const { site } = context.accounting.query({ name: "printer", printer }) ?? {};
    const location = site && context.accounting.query({ name: "unit-title", kind: "site", unit: site });
    return {
      name: printer,
      ...printerTitleOf(context, printer),
      ...defined({ location }),
      state,
      reasons: [...reasons],
    };
  });
