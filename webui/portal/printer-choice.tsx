// Printer of the page: the one its reader chose last on this device. Answers of the box never change it: a button under a falling thumb
// would print somewhere else.
import { NativeSelect } from "@mantine/core";
import { useEffect, useSyncExternalStore } from "react";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { useWords } from "../shared/words.tsx";

const kept = "quoin-printer";
const keptCode = "quoin-printer-code";
const followers = new Set<() => void>();

/** Chooses the printer whose QR code opened the portal. A code on the printer's screen also shows that the user is there. */
function scanned(): void {
  const asked = new URLSearchParams(location.search);
  const printer = asked.get("printer");
  if (printer === null) return;
  localStorage.setItem(kept, printer);
  sessionStorage.setItem(keptCode, JSON.stringify({ printer, code: asked.get("code") ?? "" }));
  history.replaceState(null, "", location.pathname);
}
scanned();

let chosen: string | null = localStorage.getItem(kept);

/** Sent along with a release at the printer whose code was read. */
export function codeOf(printer: string): { readonly code?: string } {
  const { printer: read, code } = JSON.parse(sessionStorage.getItem(keptCode) ?? "{}") as {
    printer?: string;
    code?: string;
  };
  return read === printer && code !== undefined ? { code } : {};
}

function set(printer: string): void {
  chosen = printer;
  for (const changed of followers) changed();
}

/** Chooses a printer, and remembers it on this device. */
export function choosePrinter(printer: string): void {
  localStorage.setItem(kept, printer);
  set(printer);
}

/** Returns the printer that was chosen on this device; null before the first choice. */
export const useChosenPrinter = (): string | null =>
  useSyncExternalStore(
    (changed) => {
      followers.add(changed);
      return () => followers.delete(changed);
    },
    () => chosen,
  );

export type PrinterPlace = MyJobView["places"][number];

/** Printers for these documents, by name. */
const printersOf = (jobs: readonly MyJobView[]): PrinterPlace[] =>
  [
    ...new Map(
      jobs.flatMap(({ held, places }) => (held ? places : [])).map((place) => [place.printer, place]),
    ).values(),
  ].sort((a, b) => a.printer.localeCompare(b.printer, undefined, { numeric: true }));

/** Printer at the top of the page. Without a choice it is the box's first proposal, which stays. */
export function PrinterChoice({ jobs }: { readonly jobs: readonly MyJobView[] }) {
  const { say, printerName } = useWords();
  const printer = useChosenPrinter();
  const printers = printersOf(jobs);
  const proposed = jobs.find(({ held, places }) => held && places.length > 0)?.places[0]?.printer;
  useEffect(() => {
    if (chosen === null && proposed !== undefined) set(proposed);
  }, [proposed]);
  if (
    printer === null ||
    printers.length === 0 ||
    (printers.length === 1 && printers[0]?.printer === printer)
  )
    return null;
  const isThere = printers.some((place) => place.printer === printer);
  return (
    <NativeSelect
      label={say("portal.printer")}
      size="md"
      value={isThere ? printer : ""}
      onChange={(event) => choosePrinter(event.currentTarget.value)}
      data={[
        ...(isThere ? [] : [{ value: "", label: say("portal.printer.choose"), disabled: true }]),
        ...printers.map(({ printer: name, state }) => ({
          value: name,
          label: labelOf(printerName(name), state, say),
        })),
      ]}
    />
  );
}

/** A button with a printer's name on it: a long one takes a second line, and never hides the price. */
export const wrapped = {
  h: "auto",
  mih: 50,
  px: "md",
  py: 8,
  styles: { label: { whiteSpace: "normal", overflowWrap: "anywhere", lineHeight: 1.25 } },
} as const;

const states = ["idle", "processing", "stopped", "unreachable"] as const;
/** Returns a printer's state where the portal has a word for it, else "unknown". */
export const wordOfPrinter = (state: string): (typeof states)[number] | "unknown" =>
  states.find((each) => each === state) ?? "unknown";

/** Name of a printer, with its state where that matters. */
export const labelOf = (printer: string, state: string, say: ReturnType<typeof useWords>["say"]): string =>
  state === "idle" || state === "processing"
    ? printer
    : `${printer} · ${say(`printer.${wordOfPrinter(state)}`)}`;
