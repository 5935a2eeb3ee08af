// A copier's interface for coin boxes, behind an isolated I/O module: a relay lets it copy, and it sends a pulse for each side.
import type { IoModule } from "../../../../devices/index.ts";
import type { CopierFunction } from "../../../domain/copier.ts";
import type { CounterName } from "../counts.ts";
import type { CopierMeter } from "./contract.ts";

/** Wiring of a copier's interface to the module: which relay opens a function, and which input counts it. */
interface Wiring {
  readonly name: "one-line" | "two-lines";
  readonly inputs: readonly CounterName[];
  readonly outputs: readonly CopierFunction[];
}

/** The first is the one that a copier without a profile has. */
export const wirings: readonly [Wiring, ...Wiring[]] = [
  { name: "one-line", inputs: ["copy"], outputs: ["copy"] },
  { name: "two-lines", inputs: ["copy", "copy-color"], outputs: ["copy", "copy-color"] },
];

/** Pulses come with the paper. What the copier still has in it when the relay opens follows within this time. */
const runsOutMs = 3_000;

export function coinBoxMeter(module: IoModule, profile: string | undefined): CopierMeter {
  const wiring = wirings.find(({ name }) => name === profile) ?? wirings[0];
  return {
    lateMs: runsOutMs,
    lookMs: 250,
    read: async () => {
      const counts = await module.counts(wiring.inputs.length);
      return Object.fromEntries(wiring.inputs.map((counter, input) => [counter, counts[input] ?? 0]));
    },
    open: async (functions) => {
      for (const [output, each] of wiring.outputs.entries()) await module.set(output, functions.has(each));
    },
  };
}
