// Moves the charge of an ended job to another payer.

import type { Contract } from "#contract.ts";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { type JobId, refundCommandId } from "#domain/ids.ts";
import { type Purse, payingAccount } from "#domain/limits/purse.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type Money, zero } from "#domain/money/money.ts";
import { isOwnerless, listPriceOfCharge, movedChargeId, payerOfCharge } from "#domain/money/moved-charge.ts";
import { chargeIdOf, orderOfCharge } from "#domain/money/refund-amount.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { withUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import { rehearse } from "#http/previews.ts";
import { chargesOfJob, type JobCharge, listChargeHistory } from "./job-refund-lookup.ts";
import type { MovedChargeView } from "./routes/refunds.ts";

type MoveBody = Call<Contract["PUT /api/v1/jobs/{job}/payer"]>["body"];

/** Finds the charge that a request names, even if it was moved since, or else the job's first. */
function findCharge(core: Core, job: JobId, id: string | undefined): JobCharge | undefined {
  const ending = core.books.endedJob(job);
  if (!ending) return undefined;
  return id === undefined
    ? chargesOfJob(core, ending)[0]
    : listChargeHistory(core, ending).find((each) => each.id === id);
}

/** Returns the amount that a move would take from the new payer at most. */
export function measureMove(core: Core, job: JobId, { charge }: MoveBody): Money {
  const found = findCharge(core, job, charge);
  return found ? listPriceOfCharge(found, found.whole) : (core.books.endedJob(job)?.price ?? zero);
}

/** Describes a charge if it is the result of a move to this purse. */
function describeMove(core: Core, found: JobCharge | undefined, purse: Purse): MovedChargeView | undefined {
  const from = found?.charge?.movedFrom;
  if (!found || from === undefined) return undefined;
  const { id, whole } = found;
  const to = payerOfCharge(found);
  if (payingAccount(whole.user, to) !== payingAccount(whole.user, purse)) return undefined;
  const ending = found.charge?.job && core.books.endedJob(found.charge.job);
  const replaced = ending && listChargeHistory(core, ending).find((each) => movedChargeId(each.id) === id);
  return { charge: id, from, purse: to, givenBack: replaced?.whole.paid ?? zero, charged: whole.paid };
}

/** The charge to move, with the person whose pages it is for. */
type Moving = Pick<JobCharge, "id" | "charge"> & { readonly whole: Pick<JobCharge["whole"], "user"> };

/** Finds what a request moves. Pages that were nobody's have no charge, and the request names their owner. */
function findMoving(core: Core, job: JobId, { charge, login }: MoveBody): Moving | Refusal {
  const ending = core.books.endedJob(job);
  if (login === undefined) {
    const unnamed = ending && isOwnerless(ending) ? ({ unnamed: 1 } as const) : undefined;
    return findCharge(core, job, charge) ?? refuse("charge-not-movable", unnamed);
  }
  if (!ending || !isOwnerless(ending)) return refuse("job-not-possible");
  return withUser(core, login, (user) => ({ id: chargeIdOf(ending), whole: { user: user.id } }));
}

const bookMove = ({ accounting }: Core, found: Moving, { purse, reason }: MoveBody, by: Actor) =>
  accounting.execute({
    name: "move-charge",
    by,
    id: refundCommandId(found.id),
    user: found.whole.user,
    reservation: found.id,
    purse,
    reason,
    ...defined({ order: orderOfCharge(found.charge) }),
  });

/** Rehearses the move of a job's first charge that is not refunded. */
export async function tryMove(core: Core, job: JobId, purse: Purse, by: Actor): Promise<object | Refusal> {
  const ending = core.books.endedJob(job);
  const found = ending && chargesOfJob(core, ending).find(({ refund }) => !refund);
  return found
    ? bookMove(rehearse(core), found, { purse, reason: "preview" }, by)
    : refuse("charge-not-movable");
}

/** A request for a move that was already made gets the same answer, and moves nothing. */
export async function moveCharge(
  core: Core,
  job: JobId,
  { body, by }: { readonly body: MoveBody; readonly by: Actor },
): Promise<MovedChargeView | Refusal> {
  const found = findMoving(core, job, body);
  if (isRefusal(found)) return found;
  const { user } = found.whole;
  const own = [user, core.accounting.query({ name: "user", id: user })?.joinedTo];
  const describe = (id: string): MovedChargeView | undefined => {
    const moved = findCharge(core, job, id);
    return moved && own.includes(moved.whole.user) ? describeMove(core, moved, body.purse) : undefined;
  };
  const findResult = (): MovedChargeView | undefined => describe(movedChargeId(found.id));
  const made = findResult() ?? (body.charge === undefined ? describe(found.id) : undefined);
  if (made) return made;
  const outcome = await bookMove(core, found, body, by);
  if (isRefusal(outcome) && outcome.refused !== "command-conflict") return outcome;
  await core.catchUp();
  return findResult() ?? refuse("charge-not-movable", { gone: 1 });
}
