// Shows the state of this terminal's printers, each with a colour, an icon and a label.
import { createContext, useContext } from "react";
import { toneIcons, toneOfPrinter } from "#shared/layout/states.tsx";
import { toneColor } from "#shared/layout/theme.ts";
import { isKey } from "#words/index.ts";
import { waitsForTrouble } from "#words/printing/progress.ts";
import css from "../kiosk.module.css";
import type { KioskScreen, KioskView } from "../screens.ts";
import { useWording } from "../wording.ts";

type Printer = KioskView["printers"][number];

const PrintersContext = createContext<readonly Printer[]>([]);
export const TerminalPrintersProvider = PrintersContext.Provider;

export const useTerminalPrinters = (): readonly Printer[] => useContext(PrintersContext);

/** Corrects the state of a printer that a print is waiting for, because its last poll may still say "ready". */
export function withAwaitedStates(printers: readonly Printer[], screen: KioskScreen): readonly Printer[] {
  const shown = screen.state === "countdown" ? screen.under : screen;
  const own = shown.state === "releasing" || shown.state === "stopped" ? shown : undefined;
  const behind = "behind" in shown ? shown.behind : undefined;
  return printers.map((each): Printer => {
    if (each.state === "stopped" || each.state === "unreachable") return each;
    if (behind?.some(({ printer, stopped }) => stopped && printer === each.name))
      return { ...each, state: "unreachable" };
    if (!own || own.printer !== each.name || own.progress !== "waiting") return each;
    const isInTrouble = waitsForTrouble({ state: own.progress, reasons: own.reasons });
    return { ...each, state: isInTrouble ? "unreachable" : "processing" };
  });
}

/** Lists this terminal's printers with their states. */
export function PrinterStates({ named = true }: { readonly named?: boolean }) {
  const { say } = useWording();
  const printers = useTerminalPrinters();
  if (printers.length === 0) return <span className={css.state}>{say("kiosk.printer.none")}</span>;
  return (
    <ul className={css.states} aria-label={say("kiosk.printers")}>
      {printers.map(({ name }) => (
        <li key={name} className={css.state}>
          <PrinterStatus name={name} named={named} />
        </li>
      ))}
    </ul>
  );
}

interface PrinterStatusProps {
  readonly name: string;
  readonly named?: boolean;
  /** Replaces the reported state, because the box polls a printer less often than its current job. */
  readonly state?: string | undefined;
}

export function PrinterStatus({ name, named = false, state: fresher }: PrinterStatusProps) {
  const { say, printerName } = useWording();
  const reported = useTerminalPrinters().find((printer) => printer.name === name)?.state ?? "unknown";
  const tone = toneOfPrinter(fresher ?? reported);
  const Icon = toneIcons[tone];
  const key = `printer.${fresher ?? reported}`;
  const state = say(isKey(key) ? (key as "printer.idle") : "printer.unknown");
  return (
    <span className={css.state}>
      <Icon aria-hidden color={`var(--mantine-color-${toneColor[tone]}-text)`} />
      <span className={css.named}>
        <span>{named ? printerName(name) : state}</span>
        {named && <span>{say("kiosk.printer.state", { printer: "", state })}</span>}
      </span>
    </span>
  );
}

/** Shows a printer's state, and where it stands unless all printers of the terminal stand there. */
export function PrinterWhereabouts({ name }: { readonly name: string }) {
  const printers = useTerminalPrinters();
  const location = printers.find((printer) => printer.name === name)?.location;
  return (
    <span className={css.whereabouts}>
      <PrinterStatus name={name} />
      {location && printers.some((other) => other.location !== location) && <bdi>{location}</bdi>}
    </span>
  );
}

/** Shows why any of this terminal's printers has stopped, so that users know before they present a card. */
export function StoppedPrinters() {
  const { say, reasons, printerName } = useWording();
  return useContext(PrintersContext)
    .filter(({ state }) => state === "stopped")
    .map((printer) => (
      <p key={printer.name} className={css.warning}>
        {say("kiosk.stopped.why", { printer: printerName(printer.name), reasons: reasons(printer.reasons) })}
      </p>
    ));
}
