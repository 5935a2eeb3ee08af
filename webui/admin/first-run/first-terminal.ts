// Finds the terminal that the setup wizard shows, and makes it at the first act that needs it.
import { useQuery } from "@tanstack/react-query";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import type { SiteTerminal } from "#features/terminals/routes/site-devices.ts";
import { callApi } from "#shared/api.ts";
import { placesQuery } from "../parts/queries.ts";

/** Somebody watches the page for the effect of a card, a scan or a copy. */
export const watchMs = 1_500;

export interface TerminalSpot {
  readonly printer: PrinterView;
  /** Undefined until the first act. */
  readonly terminal: SiteTerminal | undefined;
}

/** Picks among the terminals of this box and those of no box. One whose copier is untried comes first. */
export function useFirstTerminal() {
  const { data: places, error } = useQuery({ ...placesQuery, refetchInterval: watchMs });
  const here = places?.flatMap(({ boxes }) => boxes).find((box) => box.here)?.id;
  const own = places?.filter(({ terminal }) => terminal && (terminal.box ?? here) === here) ?? [];
  const place = own.find(({ copiers }) => copiers.some(({ state }) => state === "untried")) ?? own[0];
  return { terminal: place?.terminal, isKnown: places !== undefined, error };
}

export const findReader = (terminal: SiteTerminal | undefined) =>
  terminal?.devices.find(({ kind }) => kind === "reader");

/** Returns the terminal's name. A new one is named after its printer. */
export async function ensureTerminal({ printer, terminal }: TerminalSpot): Promise<string> {
  if (terminal) return terminal.name;
  // Another box may have a terminal of that name, whose printers must stay.
  const { terminals } = await callApi("GET /api/v1/terminals");
  const params = { terminal: printer.name };
  if (!terminals.some(({ name }) => name === printer.name))
    await callApi("PUT /api/v1/terminals/{terminal}", { params, body: { printers: [printer.name] } });
  return printer.name;
}
