// Saves changes to the access rights matrix one at a time. Each click moves a cell one step through unset,
// yes, no and never. The cell shows its new value before the box responds, so two quick clicks move it two steps.

import { useQueryClient } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import type { Answer } from "#shared/api.ts";
import { refetchRoute } from "#shared/queries.ts";

export type GroupRights = Answer<"GET /api/v1/rights">["rights"][number];
export type PrinterFunction = keyof GroupRights["all"];

/** Yes, no or never. Another group's yes overrules a no, and nothing overrules `never`. */
export type Tick = boolean | "never";

/**
 * The printers to which the rights in the matrix apply. With neither field set, the rights apply to all
 * printers.
 */
export interface PrinterSelection {
  readonly printer?: string;
  readonly printerGroup?: string;
}

interface Change extends PrinterSelection {
  readonly group: string;
  readonly name: PrinterFunction;
  readonly tick: Tick | null;
}

/** Returns what a group's row says for exactly these printers. */
export function tickAt(
  { all, printers, printerGroups, never }: GroupRights,
  name: PrinterFunction,
  { printer, printerGroup }: PrinterSelection,
): Tick | undefined {
  const [ticks, forbidden] =
    printer !== undefined
      ? [printers[printer], never?.printers[printer]]
      : printerGroup !== undefined
        ? [printerGroups?.[printerGroup], never?.printerGroups[printerGroup]]
        : [all, never?.all];
  return Array.isArray(forbidden) && forbidden.includes(name) ? "never" : ticks?.[name];
}

const cellKeyOf = ({ group, name, printer, printerGroup }: Omit<Change, "tick">): string =>
  JSON.stringify([group, name, printer, printerGroup]);

export function useTicks(scope: PrinterSelection) {
  const client = useQueryClient();
  const act = useApiAction("PUT /api/v1/rights/{group}", ({ group, name, tick, ...target }: Change) => ({
    params: { group },
    body: { ticks: { [name]: tick }, liftsNever: true as const, ...target },
  }));
  const queue = useRef<Promise<unknown>>(Promise.resolve());
  /** Edits to the rights table that the data from the box does not reflect yet, by cell. */
  const [pending, setPending] = useState<ReadonlyMap<string, Change>>(new Map());
  const send = async (change: Change): Promise<void> => {
    // Ignore the error here: it is shown below the rights table.
    await act.mutateAsync(change).catch(() => {});
    await refetchRoute(client, "GET /api/v1/rights");
    const cell = cellKeyOf(change);
    setPending((changes) =>
      changes.get(cell) === change ? new Map([...changes].filter(([other]) => other !== cell)) : changes,
    );
  };
  return {
    act,
    change: (group: string, name: PrinterFunction, tick: Tick | null): void => {
      const change = { group, name, tick, ...scope };
      setPending((changes) => new Map(changes).set(cellKeyOf(change), change));
      queue.current = queue.current.then(() => send(change));
    },
    pressed: (group: string, name: PrinterFunction): Tick | null | undefined =>
      pending.get(cellKeyOf({ group, name, ...scope }))?.tick,
  };
}
