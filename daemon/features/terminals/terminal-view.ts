// A terminal and its screen as the API shows them.

import { defined } from "#domain/defined.ts";
import type { TerminalName } from "#domain/ids.ts";
import type { Terminal } from "#domain/printers/printing.ts";
import type { Refusal } from "#domain/refusal.ts";
import { completeView } from "#http/complete-view.ts";
import { markIfShared } from "#http/operator-scope.ts";
import type { Language } from "#words/index.ts";
import { describeDeviceFault } from "./device-finding.ts";
import { refuseUnknownTerminal } from "./find-terminal.ts";
import { listPaymentSettings } from "./payment-settings.ts";
import type { PaymentDeviceView } from "./routes/payment-options.ts";
import type { ScreenView, TerminalView } from "./routes/terminals.ts";
import type { TerminalsContext } from "./service.ts";

export const buildTerminalView = (
  context: TerminalsContext,
  { name, version = 1, ...terminal }: Terminal,
  language: Language,
): TerminalView =>
  completeView({
    name,
    ...terminal,
    version,
    ...markIfShared(context, { kind: "terminal", name }),
    screens: context.accounting.query({ name: "screens", terminal: name }).length,
    devices: listDeviceViews(context, name, language),
  });

/** Lists the devices that a terminal has at this box. */
export const listDeviceViews = (
  context: TerminalsContext,
  terminal: TerminalName,
  language: Language,
): TerminalView["devices"] =>
  context.terminals.devices(terminal).map((device) => {
    const { name, kind, state, problem: detail, changedAt, heardAt, droppedAt, droppedAs, profile } = device;
    const payment = buildPaymentView(context, terminal, name);
    const sentence = state === "ready" ? undefined : describeDeviceFault(device, language);
    return {
      name,
      kind,
      state,
      ...defined({ sentence, detail, profile, payment, changedAt, heardAt, droppedAt, droppedAs }),
    };
  });

function buildPaymentView(
  context: TerminalsContext,
  terminal: TerminalName,
  device: string,
): PaymentDeviceView | undefined {
  const setting = listPaymentSettings(context, terminal).find(({ name }) => `${terminal}/${name}` === device);
  if (!setting) return undefined;
  const { name: _name, driver: _driver, ...view } = setting;
  const coins = view.kind === "cash" ? context.paymentDevices.coinAcceptorAt(terminal)?.coins : undefined;
  return { ...view, takes: [...(coins?.taken ?? [])], gives: [...(coins?.given ?? [])] };
}

export function buildScreenView(
  context: TerminalsContext,
  terminal: TerminalName,
  language: Language,
): ScreenView | Refusal {
  const screen = context.terminals.screen(terminal, language, context.hidesTitlesOf ? "all" : "confidential");
  if (!screen) return refuseUnknownTerminal(terminal);
  return {
    terminal,
    state: screen.state,
    lines: [...screen.lines],
    twoLines: [screen.twoLines[0], screen.twoLines[1]],
  };
}
