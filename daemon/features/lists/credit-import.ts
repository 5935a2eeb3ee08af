// Books the amounts of an imported list that are due, and takes them back.
import type { Accounting } from "../../accounting.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/money/ledger.ts";
import { money } from "../../domain/money/money.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { sumBy } from "../../domain/sum.ts";
import { flatMapInTurns, inTurns } from "../../runtime/event-loop.ts";
import { bookCredit, type CreditTerms, undoCredit } from "../credit/index.ts";
import { type BookedCredit, isListBooking } from "./booked-lists.ts";
import { forEachConcurrently } from "./concurrency.ts";
import { type CreditPlan, type CreditRow, sumBalances } from "./credit-plan.ts";
import { completeSums } from "./credit-sums.ts";
import { creditProblemOf } from "./refused-rows.ts";
import type { RefusedRow } from "./user-import-plan.ts";

export interface CreditImportDeps extends BookedCredit {
  readonly accounting: Pick<Accounting, "query" | "execute">;
}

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

interface BookingTerms {
  readonly terms: CreditTerms;
  readonly by: Actor;
  /** The reason shown on the users' account statements. */
  readonly reason: string;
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
  { terms, by, reason }: BookingTerms,
): Promise<CreditOutcome> {
  const before = await sumBalances(deps, plan.logins);
  const failed: { row: CreditRow; id: CommandId; refusal: Refusal }[] = [];
  const due: CreditRow[] = [];
  await forEachConcurrently(steps, async ({ row, credit: { user, amount, ...credit } }) => {
    const id = credit.id as CommandId;
    const outcome = await bookCredit(deps.accounting, terms, { by, id, user, amount: money(amount), reason });
    if (isRefusal(outcome)) failed.push({ row, id, refusal: outcome });
    else due.push(row);
  });
  // Another import of the same list may have booked a row in the meantime.
  await deps.caughtUp();
  const already = [...plan.already];
  const refused: RefusedRow[] = [];
  for await (const { row, id, refusal } of inTurns(failed)) {
    const booking = deps.findBooking(id);
    if (booking?.amount === row.amount) already.push({ ...row, ...booking });
    else refused.push({ row: row.row, why: creditProblemOf(refusal), what: row.login });
  }
  const sums = completeSums({
    ...plan.sums,
    before,
    booked: sumBy(due, ({ amount }) => amount),
    already: sumBy(already, ({ amount }) => amount),
  });
  return { sums, due, already, refused, overlap: plan.overlap };
}

/**
 * Reverses an imported credit. Returns undefined if it was never booked. Returns false if a payment or gift is no
 * longer covered, or if an opening balance has changed since.
 */
export async function takeBackCredit(
  { accounting, findBooking }: CreditImportDeps,
  { user, id, amount }: ImportedCredit,
  { terms, by, reason }: BookingTerms,
): Promise<boolean | undefined> {
  if (!findBooking(id as CommandId)) return undefined;
  const { reserved = 0, balance = 0, own = 0 } = accounting.query({ name: "user-credit", user }) ?? {};
  // The command that takes a gift back checks by itself that the gift is unspent.
  const isUnspent = isListBooking(id) ? terms.origin === "offered" || own >= amount : balance === amount;
  if (reserved !== 0 || !isUnspent) return false;
  const booking = { by, user, reason, id: id as CommandId, amount: money(amount) };
  return !isRefusal(await undoCredit(accounting, terms, booking));
}
