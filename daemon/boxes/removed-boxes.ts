// Frees what a removed box held: credit set aside for the time it may be cut off, and open reservations. The same for one that is declared
// gone.
import type { FollowedProjection } from "../../cluster/index.ts";
import type { Accounting } from "../accounting.ts";
import { type Allowance, outstanding } from "../domain/allowance.ts";
import type { BoxId } from "../domain/ids.ts";
import { isHeld } from "../domain/job.ts";
import type { Actor } from "../domain/ledger.ts";
import { type Money, money } from "../domain/money.ts";
import { isQuotaAccount } from "../domain/quota.ts";
import type { Reservation } from "../domain/reservation.ts";
import { declareDead } from "../offline/index.ts";
import { keys } from "../state/keys.ts";

export interface HeldCredit {
  readonly setAside: Money;
  /** Amount of releases whose end it has not reported; what is in its allowance is counted there. */
  readonly open: Money;
  /** Lent of quotas: sides, sheets, and money that may be used. */
  readonly pages: number;
}

type Keys = Pick<FollowedProjection, "get" | "scan">;

/** Sums up what a box holds: credit and pages set aside for it, and its open reservations. */
export function heldBy(replica: Keys, box: string): HeldCredit {
  let setAside = 0;
  let open = 0;
  let pages = 0;
  for (const { value } of replica.scan(keys.allowance(box as BoxId, "" as never))) {
    const record = JSON.parse(value) as Allowance;
    if (isQuotaAccount(record.account)) pages += outstanding(record);
    else setAside += outstanding(record);
  }
  for (const { value } of replica.scan("/q/reservation/")) {
    const { settler, holds } = JSON.parse(value) as Reservation;
    if (settler === box)
      for (const { amount, allowance } of holds) open += allowance === undefined ? amount : 0;
  }
  return { setAside: money(setAside), open: money(open), pages };
}

interface Parts {
  readonly replica: Keys;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly by: Actor;
}

/** Frees what removed, departed and replaced boxes held. May be repeated wherever it was cut short. */
export async function freeRemoved({ replica, accounting, by }: Parts): Promise<void> {
  const removed = accounting.query({ name: "boxes" }).filter((box) => box.removed);
  for (const { id: box, removed: { reason } = { reason: "" } } of removed) {
    const { setAside, open, pages } = heldBy(replica, box);
    if (setAside + open + pages > 0)
      await declareDead(
        { copy: replica, propose: (command) => accounting.execute(command) },
        { box, by, reason },
      );
    // Jobs whose document is there can never be printed.
    for (const job of accounting.query({ name: "jobs" }))
      if (job.spoolBox === box && isHeld(job))
        await accounting.execute({ name: "cancel-job", by, job: job.id, reason });
  }
}
