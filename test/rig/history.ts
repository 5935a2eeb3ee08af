// History of requests and answers: all that the auditor believes, beside the paper.
import type { Fate } from "./asking.ts";

interface HistoryAct {
  /** Time by the rig's own clock, ms. An act of unknown result has not ended. */
  readonly beganAt: number;
  endedAt: number;
  fate: Fate;
  /** Boxes that were asked, in this order. */
  readonly boxes: string[];
}

/** Money moved by hand. Its id stands in the row as the reason. */
export interface Movement extends HistoryAct {
  readonly kind: "top-up" | "adjustment";
  readonly id: string;
  readonly login: string;
  readonly amount: number;
  /** The balances that were answered, by whom and when. `alone`: by a box that was cut off, as far as it knew. */
  readonly told: {
    readonly box: string;
    readonly balance: number;
    readonly at: number;
    readonly alone?: boolean;
  }[];
}

/** A document sent to a box. Its id stands on the paper as the title. */
export interface Submission extends HistoryAct {
  readonly kind: "submission";
  readonly id: string;
  readonly login: string;
  readonly pages: number;
  /** IPP's job-id at that box. */
  number?: number;
}

export interface Release extends HistoryAct {
  readonly kind: "release";
  /** The submission's. */
  readonly id: string;
}

/** A balance that was shown. */
export interface Look extends HistoryAct {
  readonly kind: "look";
  readonly login: string;
  readonly balance: number;
  /** By a box that was cut off, or had more in its journal than is booked. */
  readonly alone?: boolean;
}

export class History {
  readonly movements: Movement[] = [];
  readonly submissions: Submission[] = [];
  readonly releases: Release[] = [];
  readonly looks: Look[] = [];

  get operations(): number {
    return this.movements.length + this.submissions.length + this.releases.length + this.looks.length;
  }

  /** Answered as done: money moved by hand, and releases, each of which sets money aside and settles it. */
  get moneyOperations(): number {
    return [...this.movements, ...this.releases].filter(({ fate }) => fate === "done").length;
  }

  /** Acts on money or jobs, by what became of them. */
  fates(): Readonly<Record<Fate, number>> {
    const counted = { done: 0, refused: 0, unknown: 0 };
    for (const deeds of [this.movements, this.submissions, this.releases])
      for (const { fate } of deeds) counted[fate]++;
    return counted;
  }
}

/** Result of the same act requested several times under one key: done once is done; otherwise one unknown makes it unknown. */
export const together = (fates: readonly Fate[]): Fate =>
  fates.includes("done") ? "done" : fates.includes("unknown") ? "unknown" : "refused";
