// One thing that the benchmark measures: a request, a step to a screen of the terminal, or a timer.
import type { Campus } from "./campus.ts";

/** The measured part of a case. Returns the lines of its answer. */
export type Act = (signal: AbortSignal) => Promise<number>;

export interface Case {
  readonly name: string;
  /** Prepares one measurement, and returns the action to measure. */
  prepare(campus: Campus): Promise<Act>;
}
