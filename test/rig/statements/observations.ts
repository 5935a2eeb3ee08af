// Records what the rig did to the boxes, how the machine held them up, and what they said. All times are in ms
// on the rig's monotonic clock.
import { systemClock } from "#runtime/clock.ts";
import type { Cause } from "./causes.ts";

export interface Span {
  readonly from: number;
  /** Infinite while it lasts. */
  to: number;
}

/** It spans from the rig's first step to plant the fault to its last step to heal it. */
export interface PlantedFault extends Span {
  readonly name: string;
  readonly causes: readonly Cause[];
  /** How many mails may announce it: one, or one from each side of a cut, since the sides cannot agree. */
  readonly sides: number;
  /** For a lasting fault, when it certainly was in force. */
  held?: Span;
}

/** A time in which a box did not answer the rig's ping or, without `box`, the rig, its proxies or the disk hung. */
export interface Stall extends Span {
  readonly box?: string;
}

/** An urgent finding, as one box found it or as a mail tells it. */
export interface Claim {
  readonly code: string;
  /** The boxes that it names, and the one that found it if that is known. */
  readonly boxes: readonly string[];
  readonly sentence: string;
}

/** One answer of a box to the question for its findings. */
export interface Reading extends Span {
  readonly box: string;
  /** `isRecorded` marks an open incident, which is shown for a box that gave no list in time. */
  readonly claims: readonly (Claim & { readonly isRecorded?: boolean })[];
}

export interface Mail extends Claim {
  readonly at: number;
  readonly isSolved: boolean;
}

/** A box's answer to a document or a top-up, both of which a sound box always takes. */
export interface Intake {
  readonly box: string;
  readonly of: "documents" | "money";
  readonly at: number;
  readonly refusal?: string;
}

/** What the portal said that a person can spend at a box, and what that box would take from them. */
export interface SpendingPromise extends Span {
  readonly box: string;
  readonly promised: number;
  readonly spendable: number;
}

export class Observations {
  readonly faults: PlantedFault[] = [];
  readonly stalls: Stall[] = [];
  readonly readings: Reading[] = [];
  readonly mails: Mail[] = [];
  readonly intakes: Intake[] = [];
  readonly promises: SpendingPromise[] = [];

  /** Records that a fault begins. The caller sets its end. */
  begin(planted: Pick<PlantedFault, "name" | "causes" | "sides">): PlantedFault {
    const fault = { ...planted, from: systemClock.monotonic(), to: Number.POSITIVE_INFINITY };
    this.faults.push(fault);
    return fault;
  }
}
