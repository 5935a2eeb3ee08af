// Changes ticks of the matrix of rights one after the other. A cell shows its own press at once, so that two quick presses are two steps.
import { useRef, useState } from "react";
import { useQueryClient } from "@tanstack/react-query";
import type { Contract } from "../../../daemon/contract.ts";
import type { ClientAnswer } from "../../../daemon/http/route.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";

export type GroupRights = ClientAnswer<Contract["GET /api/v1/rights"]>["rights"][number];
export type PrinterFunction = keyof GroupRights["all"];

/** Printers to which the ticks apply. Neither: all. */
export interface PrinterSelection {
  readonly printer?: string;
  readonly printerGroup?: string;
}

interface Change extends PrinterSelection {
  readonly group: string;
  readonly name: PrinterFunction;
  readonly tick: boolean | null;
}

const cellOf = ({ group, name, printer, printerGroup }: Omit<Change, "tick">): string =>
  JSON.stringify([group, name, printer, printerGroup]);

export function useTicks(place: PrinterSelection) {
  const client = useQueryClient();
  const act = useAct(({ group, name, tick, ...at }: Change) =>
    ask("PUT /api/v1/rights/{group}", { params: { group }, body: { ticks: { [name]: tick }, ...at } }),
  );
  const before = useRef<Promise<unknown>>(Promise.resolve());
  /** Presses that the box's answer does not hold yet. */
  const [pressed, setPressed] = useState<ReadonlyMap<string, Change>>(new Map());
  const send = async (change: Change): Promise<void> => {
    // A refusal is shown below the matrix.
    await act.mutateAsync(change).catch(() => {});
    await client.refetchQueries({ queryKey: ["rights"] });
    const cell = cellOf(change);
    setPressed((all) =>
      all.get(cell) === change ? new Map([...all].filter(([other]) => other !== cell)) : all,
    );
  };
  return {
    act,
    change: (group: string, name: PrinterFunction, tick: boolean | null): void => {
      const change = { group, name, tick, ...place };
      setPressed((all) => new Map(all).set(cellOf(change), change));
      before.current = before.current.then(() => send(change));
    },
    pressed: (group: string, name: PrinterFunction): boolean | null | undefined =>
      pressed.get(cellOf({ group, name, ...place }))?.tick,
  };
}
