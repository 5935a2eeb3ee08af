// Books the amounts of an imported list that are due, and takes them back.
import type { CommandId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import { undoCredit } from "#features/credit/index.ts";
import { flatMapInTurns, inTurns } from "#runtime/event-loop.ts";
import { forEachConcurrently } from "../concurrency.ts";
import { toRefusedCredit } from "../reading/refused-rows.ts";
import type { RefusedRow } from "../user-import-plan.ts";
import { type BookingTerms, type CreditImportDeps, isListBooking } from "./booked-lists.ts";
import { type CreditPlan, type CreditRow, sumBalances } from "./credit-plan.ts";
import { completeSums } from "./credit-sums.ts";
import { bookDifference, isNamedBooking, readSeries, splitBookingId } from "./named-lists.ts";

/** One user's imported credit, as stored in the import's record. */
export interface ImportedCredit {
  readonly user: UserId;
  readonly id: string;
  readonly amount: number;
}

interface CreditStep {
  readonly row: CreditRow;
  readonly credit: ImportedCredit;
}

/** What became of a plan. `due` has only the amounts that were booked. */
export interface CreditOutcome extends Pick<CreditPlan, "sums" | "due" | "already" | "overlap"> {
  readonly refused: readonly RefusedRow[];
}

/** Gives each due amount its command id. `newcomers` has the ids that new people will get, by their logins. */
export const listCreditSteps = (
  { due, commandIdOf }: CreditPlan,
  newcomers: ReadonlyMap<string, UserId>,
): Promise<readonly CreditStep[]> =>
  flatMapInTurns(due, (row) => {
    const { login, amount, user = newcomers.get(login) } = row;
    return user ? [{ row, credit: { user, id: commandIdOf(user, amount), amount } }] : [];
  });

export async function bookCreditSteps(
  deps: CreditImportDeps,
  plan: CreditPlan,
  steps: readonly CreditStep[],
  terms: BookingTerms,
): Promise<CreditOutcome> {
  const before = await sumBalances(deps, plan.logins);
  const failed: { row: CreditRow; id: CommandId; refusal: Refusal }[] = [];
  const due: CreditRow[] = [];
  await forEachConcurrently(steps, async ({ row, credit }) => {
    const { booked, refusal } = await bookDifference(deps, credit, terms);
    if (refusal) failed.push({ row, id: credit.id as CommandId, refusal });
    if (booked !== 0) due.push({ ...row, amount: booked });
  });
  // Another import of the same list may have booked a row in the meantime.
  await deps.caughtUp();
  const already = [...plan.already];
  const refused: RefusedRow[] = [];
  for await (const { row, id, refusal } of inTurns(failed)) {
    const booking = deps.findBooking(id);
    if (booking?.amount === row.amount) already.push({ ...row, at: booking.at });
    else refused.push(toRefusedCredit(row, refusal));
  }
  const sums = completeSums({
    ...plan.sums,
    before,
    booked: totalAmount(due),
    already: plan.sums.already + totalAmount(already.slice(plan.already.length)),
  });
  return { sums, due: due.sort((a, b) => a.row - b.row), already, refused, overlap: plan.overlap };
}

/**
 * Reverses an imported credit. Returns undefined if it was never booked. Returns false if a payment or gift is no
 * longer covered, or if an opening balance or a named list has changed since. `mark` ends the import's reasons.
 */
export async function takeBackCredit(
  deps: CreditImportDeps,
  { user, id, amount }: ImportedCredit,
  { terms, by, reason }: BookingTerms,
  mark: string,
): Promise<boolean | undefined> {
  const { accounting, findBooking } = deps;
  if (!findBooking(id as CommandId)) return undefined;
  if (isNamedBooking(id)) {
    const [series, nth] = splitBookingId(id);
    const bookings = readSeries(deps, series);
    const since = bookings.slice(nth - 1);
    const own = totalAmount(since.filter((booking) => booking.reason?.endsWith(mark)));
    if (own === 0) return undefined;
    const back = { user, id: `${series}${bookings.length + 1}`, amount: -own };
    return own === totalAmount(since) && !(await bookDifference(deps, back, { terms, by, reason })).refusal;
  }
  const holder = accounting.query({ name: "user", id: user })?.joinedTo ?? user;
  const {
    reserved = 0,
    balance = 0,
    own = 0,
  } = accounting.query({ name: "user-credit", user: holder }) ?? {};
  // The command that takes a gift back checks by itself that the gift is unspent.
  const isUnspent = isListBooking(id) ? terms.origin === "offered" || own >= amount : balance === amount;
  if (reserved !== 0 || !isUnspent) return false;
  const booking = { by, user, reason, id: id as CommandId, amount: money(amount) };
  return !isRefusal(await undoCredit(accounting, terms, booking));
}
