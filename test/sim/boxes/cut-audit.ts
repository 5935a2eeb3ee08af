// Audits the plan for a cut by the paper that each person got from each outage of a box.
import type { ReservationId, UserId } from "#domain/ids.ts";
import { sum } from "../money/audit/observations.ts";

interface CutPrint {
  readonly user: UserId;
  readonly purse: string;
  readonly listPrice: number;
}

export class CutAudit {
  /** Set if boxes get neither allowances nor payments, so that all their paper of a cut is drawn on the plan. */
  isNothingLent = false;
  readonly #each: number;
  readonly #outages = new Map<ReservationId, string>();
  readonly #prints: (CutPrint & { readonly outage: string })[] = [];

  constructor(each = 0) {
    this.#each = each;
  }

  recordRelease(id: ReservationId, outage: string): void {
    this.#outages.set(id, outage);
  }

  recordPaper(id: ReservationId, print: CutPrint): void {
    const outage = this.#outages.get(id);
    // The box's own setting bounds what the establishment pays.
    if (outage !== undefined && print.purse !== "establishment") this.#prints.push({ ...print, outage });
  }

  /** Returns by how much the plan lets a purse be overdrawn, by one user or by all. */
  toleranceFor(purse: string, user?: UserId): number {
    const values = this.#sumByOutage((print) => print.purse === purse && (user ?? print.user) === print.user);
    return sum(values.map(([, value]) => Math.min(value, this.#each)));
  }

  *checkInvariants(): Generator<string> {
    for (const [who, value] of this.isNothingLent ? this.#sumByOutage(() => true) : [])
      if (value > this.#each)
        yield `rule cut-plan: ${who} printed for ${value}, and the plan allows ${this.#each}`;
  }

  #sumByOutage(counts: (print: CutPrint) => boolean): readonly (readonly [string, number])[] {
    const groups = Map.groupBy(this.#prints.filter(counts), ({ user, outage }) => `${user} in ${outage}`);
    return [...groups].map(([who, prints]) => [who, sum(prints.map(({ listPrice }) => listPrice))]);
  }
}
