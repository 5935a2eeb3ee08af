// What a walk demands of the box. Each demand is a file in `demands/`.
import type { Site } from "./site.ts";
import type { Action, Answer } from "./steps.ts";

/** `kind` says what is wrong without the values, so that the same fault is known again after other steps. */
export type Complain = (kind: string, evidence: unknown) => void;

/** Judges what a step did. */
export type Judge = (answer: Answer) => Promise<void> | void;

export interface Demand {
  /** Is called before each step. */
  watch?(site: Site, action: Action, complain: Complain): Promise<Judge | undefined> | Judge | undefined;
  /** Is called every few steps and at the end, and changes nothing. */
  audit?(site: Site, complain: Complain): Promise<void> | void;
  /** Is called once, after the last step. */
  finish?(site: Site, complain: Complain): Promise<void>;
}

export interface Fault {
  /** The demand's name and the kind of the fault. */
  readonly kind: string;
  readonly evidence: string;
  /** The number of the last step before the fault showed. */
  readonly after: number;
}
