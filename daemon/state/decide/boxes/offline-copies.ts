// Books the copies of a journal at the price, and to the payer and quotas, that the cut-off box chose.
import type { Hold } from "#domain/jobs/charges/reservation.ts";
import { money, zero } from "#domain/money/money.ts";
import type { JournalFact } from "#state/journal.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { hasJobEnded } from "../jobs/job-ending.ts";
import { openPurse } from "../money/holds.ts";
import { bookJudgedCopies, findCopyingUser } from "../printers/copier-charges.ts";
import { bookAllowanceUse } from "./allowances.ts";

export function bookJournalledCopies(
  view: View,
  { command, parts }: Extract<JournalFact, { kind: "copied" }>,
  epoch: number,
): void {
  // The cluster may have booked the pages before its answer was lost.
  const isBooked = hasJobEnded(view, command.job);
  const user = findCopyingUser(view, command);
  for (const part of parts) {
    const { reservation } = part;
    // Only an allowance of this epoch still stands behind a hold.
    const asStored = <H extends Hold>({ allowance, ...hold }: H): H =>
      (allowance === epoch ? { ...hold, allowance } : { ...hold, amount: zero }) as H;
    const holds = reservation.holds.map(asStored);
    const quotas = (reservation.quotas ?? []).map(asStored);
    const isCharged = !isBooked && user && holds.every(({ account }) => view.get(keys.account(account)));
    if (!isCharged) returnToAccounts(view, [...holds, ...quotas]);
    if (isBooked) continue;
    if (isCharged) openPurse(view, user, reservation.attribution?.purse);
    const unpaid = { holds: [], quotas: [], attribution: {} };
    view.part({ at: Math.min(view.at, reservation.at) }, (then) =>
      bookJudgedCopies(then, command, {
        ...part,
        reservation: { ...reservation, settler: view.box, ...(isCharged ? { holds, quotas } : unpaid) },
        ...(isCharged || holds.length === 0 ? {} : { review: "copied-by-nobody" }),
      }),
    );
  }
}

/** The box counts these parts of its allowances as spent, so it would never give them back. */
function returnToAccounts(view: View, holds: readonly Hold[]): void {
  for (const { account, amount, owed = 0, allowance: epoch } of holds)
    if (epoch !== undefined)
      bookAllowanceUse(view, { box: view.box, account, epoch, amount: money(amount - owed), as: "returned" });
}
