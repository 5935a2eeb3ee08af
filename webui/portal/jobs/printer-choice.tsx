// Stores the printer that the user selected in this browser. Only the user changes the selection. If updates
// from the box could change it, it might change just before a tap, and the job would print on the wrong
// printer.
import { useEffect, useSyncExternalStore } from "react";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { compareNames } from "#shared/names.ts";

const printerStorageKey = "quoin-printer";
const codeStorageKey = "quoin-printer-code";
const listeners = new Set<() => void>();

/**
 * Selects the printer whose QR code opened the portal. If the QR code was shown on the printer's screen, it
 * also proves that the user is standing there.
 */
function adoptScannedPrinter(): void {
  const params = new URLSearchParams(location.search);
  const printer = params.get("printer");
  if (printer === null) return;
  localStorage.setItem(printerStorageKey, printer);
  sessionStorage.setItem(codeStorageKey, JSON.stringify({ printer, code: params.get("code") ?? "" }));
  history.replaceState(null, "", location.pathname);
}
adoptScannedPrinter();

let selected: string | null = localStorage.getItem(printerStorageKey);

/**
 * Returns the code contained in the QR code that the user scanned, provided that the QR code belongs to this
 * printer. The code is sent along when the user releases a job for printing.
 */
export function scannedCodeOf(printer: string): { readonly code?: string } {
  const { printer: scannedPrinter, code } = JSON.parse(sessionStorage.getItem(codeStorageKey) ?? "{}") as {
    printer?: string;
    code?: string;
  };
  return scannedPrinter === printer && code !== undefined ? { code } : {};
}

function setSelected(printer: string): void {
  selected = printer;
  for (const listener of listeners) listener();
}

/** Selects a printer and remembers it on this device. */
export function choosePrinter(printer: string): void {
  localStorage.setItem(printerStorageKey, printer);
  setSelected(printer);
}

/** Selects the first printer that the box suggests, unless one is selected already. */
export function selectProposedPrinter(jobs: readonly MyJobView[]): void {
  const proposed = jobs.find(({ held, places }) => held && places.length > 0)?.places[0]?.printer;
  if (selected === null && proposed !== undefined) setSelected(proposed);
}

/** Returns the printer selected on this device, or null before the first selection. */
export const useChosenPrinter = (): string | null =>
  useSyncExternalStore(
    (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    () => selected,
  );

export type PrinterPlace = MyJobView["places"][number];

/** Lists what keeps a job from a printer, other than the questions that are still to be answered. */
export const listRefusals = (place: PrinterPlace | undefined): NonNullable<PrinterPlace["obstacles"]> =>
  place?.obstacles?.filter(({ isQuestion }) => !isQuestion) ?? [];

/** Lists the printers available for these jobs, sorted by name. It omits those that their owners may not use. */
export const listPrinters = (jobs: readonly MyJobView[]): PrinterPlace[] =>
  [
    ...new Map(
      jobs
        .flatMap(({ held, places }) => (held ? places.filter(({ forbidden }) => !forbidden) : []))
        .map((place) => [place.printer, place]),
    ).values(),
  ].sort((a, b) => compareNames(a.printer, b.printer));

/**
 * Drop-down for choosing the printer, at the top of the page. It defaults to the first printer that the box
 * suggests, and keeps that printer even if the suggestion changes.
 */
export function PrinterChoice({ jobs }: { readonly jobs: readonly MyJobView[] }) {
  const { say, printerName } = useWords();
  const printer = useChosenPrinter();
  const printers = listPrinters(jobs);
  useEffect(() => selectProposedPrinter(jobs), [jobs]);
  if (
    printer === null ||
    printers.length === 0 ||
    (printers.length === 1 && printers[0]?.printer === printer)
  )
    return null;
  const isListed = printers.some((place) => place.printer === printer);
  return (
    <LongSelect
      label={say("portal.printer")}
      size="md"
      value={isListed ? printer : ""}
      change={choosePrinter}
      data={[
        ...(isListed ? [] : [{ value: "", label: say("portal.printer.choose"), disabled: true }]),
        ...printers.map(({ printer: name, state }) => ({
          value: name,
          label: formatPrinterLabel(printerName(name), state, say),
        })),
      ]}
    />
  );
}

/** Props for a button that contains a printer's name: a long name wraps instead of hiding the price. */
export const wrappingButtonProps = {
  h: "auto",
  mih: 50,
  px: "md",
  py: 8,
  styles: { label: { whiteSpace: "normal", wordBreak: "break-word", lineHeight: 1.25 } },
} as const;

const states = ["idle", "processing", "stopped", "unreachable"] as const;
/** Returns the printer's state if the portal has a label for it, else "unknown". */
export const toKnownPrinterState = (state: string): (typeof states)[number] | "unknown" =>
  states.find((each) => each === state) ?? "unknown";

/** Formats a printer's name, adding its state unless it is idle or printing. */
export const formatPrinterLabel = (
  printer: string,
  state: string,
  say: ReturnType<typeof useWords>["say"],
): string =>
  state === "idle" || state === "processing"
    ? printer
    : `${printer} · ${say(`printer.${toKnownPrinterState(state)}`)}`;
