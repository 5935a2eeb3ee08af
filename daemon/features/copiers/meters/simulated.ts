// A simulated copier, whose panel is played from the demonstration. It obeys as one with an interface for coin boxes does.
import type { CopierFunction } from "../../../domain/copier.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Counts } from "../counts.ts";
import type { CopierMeter } from "./contract.ts";

export interface CopierPanel {
  /** Makes so many pages; refused where no card has opened the function. */
  press(function_: CopierFunction, pages: number): Refusal | undefined;
}

/** `before`: its counters when the box stopped. */
export function simulatedMeter(before: Counts = {}): CopierMeter & CopierPanel {
  const counts: Record<CopierFunction, number> = {
    copy: 1_000,
    "copy-color": 200,
    scan: 50,
    fax: 10,
    ...before,
  };
  let opened: ReadonlySet<CopierFunction> = new Set();
  return {
    lateMs: 500,
    lookMs: 250,
    read: async () => ({ ...counts }),
    open: async (functions) => {
      opened = functions;
    },
    press: (wanted, pages) => {
      if (!opened.has(wanted)) return refuse("copier-closed");
      counts[wanted] += pages;
      return undefined;
    },
  };
}
