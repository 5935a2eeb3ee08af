// Moves an ended job to another payer or another activity.

import type { Contract } from "#contract.ts";
import type { Core } from "#core.ts";
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { type JobId, refundCommandId } from "#domain/ids.ts";
import { budgetOwnerOf, type Purse, payingAccount } from "#domain/limits/purse.ts";
import type { Actor, JobRow } from "#domain/money/ledger.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import {
  defaultMoveReason,
  isOwnerless,
  listPriceOfCharge,
  movedChargeId,
  payerOfCharge,
  restMoveCommandId,
} from "#domain/money/moved-charge.ts";
import { chargeIdOf, orderOfCharge, refundableOf } from "#domain/money/refund-amount.ts";
import { badInput, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { withUser } from "#http/find-user.ts";
import type { Call } from "#http/handler.ts";
import { rehearse } from "#http/previews.ts";
import { chargesOfJob, type JobCharge, listChargeHistory } from "./job-refund-lookup.ts";
import type { MovedChargeView, PlannedMove } from "./routes/refunds.ts";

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
export function measureMove(core: Core, job: JobId, { charge, activity }: MoveBody): Money {
  const ending = core.books.endedJob(job);
  if (ending && activity !== undefined) {
    const moving = chargesOfJob(core, ending).filter((each) => findNewPayer(core, each, activity));
    return money(sumBy(moving, measureCost));
  }
  const found = findCharge(core, job, charge);
  return found ? listPriceOfCharge(found, found.whole) : (ending?.price ?? zero);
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
  const refunded = replaced?.refund?.movedTo === undefined ? (replaced?.refund?.legs[0]?.amount ?? 0) : 0;
  return {
    charge: id,
    from,
    purse: to,
    givenBack: (replaced?.whole.paid ?? 0) - refunded,
    charged: whole.paid,
  };
}

/** The charge to move, with the person whose pages it is for. */
type Moving = Pick<JobCharge, "id" | "charge" | "refund"> & {
  readonly whole: Pick<JobCharge["whole"], "user">;
};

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

type Destination = Pick<MoveBody, "activity" | "reason"> & { readonly purse: Purse };

const bookMove = ({ accounting }: Core, found: Moving, { purse, activity, reason }: Destination, by: Actor) =>
  accounting.execute({
    name: "move-charge",
    by,
    id: activity !== undefined && found.refund ? restMoveCommandId(found.id) : refundCommandId(found.id),
    user: found.whole.user,
    reservation: found.id,
    purse,
    reason: reason ?? defaultMoveReason,
    ...defined({ order: orderOfCharge(found.charge), activity }),
  });

/** Returns what a charge costs at list price after its refund, as reports count it. */
function measureCost(found: JobCharge): number {
  const { whole, refund } = found;
  const listed = listPriceOfCharge(found, whole);
  if (!refund) return listed;
  if (payerOfCharge(found) !== "establishment")
    return listed - (refund.legs[0]?.amount ?? 0) - (refund.offered?.amount ?? 0);
  return listed - (refund.price ?? Math.trunc((listed * (refund.pages ?? 0)) / Math.max(1, whole.pages)));
}

/** Returns who takes a charge over under an activity, unless its payer stays. Once refunded, it leaves only a budget. */
function findNewPayer({ accounting }: Core, found: JobCharge, activity: string): Purse | undefined {
  const { user } = found.whole;
  const payer = payerOfCharge(found);
  if (measureCost(found) === 0 || (found.refund && !budgetOwnerOf(payer))) return undefined;
  const purse = accounting.query({ name: "payer-under", user, purse: payer, activity });
  return purse && payingAccount(user, purse) !== payingAccount(user, payer) ? purse : undefined;
}

/** Moves all of a job's charges to an activity. A repeat finds them there, and moves nothing. */
async function bookActivityMove(
  core: Core,
  ending: JobRow,
  { activity, reason }: { readonly activity: string; readonly reason?: string },
  by: Actor,
): Promise<Refusal | undefined> {
  const { accounting } = core;
  const moveAlone = ({ id, charge }: Pick<JobCharge, "id" | "charge">) =>
    accounting.execute({
      name: "move-to-activity",
      by,
      job: ending.job,
      reservation: id,
      activity,
      ...defined({ order: orderOfCharge(charge) }),
    });
  const charges = chargesOfJob(core, ending);
  for (const found of charges.length > 0 ? charges : [undefined]) {
    const purse = found && findNewPayer(core, found, activity);
    const outcome = await (found && purse
      ? bookMove(core, found, { purse, activity, ...defined({ reason }) }, by)
      : moveAlone(found ?? { id: chargeIdOf(ending) }));
    if (isRefusal(outcome))
      return outcome.refused === "command-conflict" ? refuse("charge-not-movable", { gone: 1 }) : outcome;
  }
  return undefined;
}

/** Rehearses a move to an activity, and says who would pay how much, and in which month it would count. */
export async function tryActivityMove(
  core: Core,
  job: JobId,
  activity: string,
  by: Actor,
): Promise<PlannedMove | Refusal> {
  const ending = core.books.endedJob(job);
  if (!ending) return refuse("job-not-possible");
  const refusal = await bookActivityMove(rehearse(core), ending, { activity }, by);
  if (refusal) return refusal;
  const charges = chargesOfJob(core, ending);
  const monthAt = (at: number): string => dateAt(at, core.zone).slice(0, 7);
  const [lastClosed = ""] = core.accounting.query({ name: "closed-months" });
  const isLate = monthAt(ending.at) <= lastClosed;
  const [first] = charges;
  const purse = first && findNewPayer(core, first, activity);
  return {
    amount: sumBy(charges, measureCost),
    month: monthAt(isLate ? core.clock.now() : ending.at),
    ...(isLate ? { late: true } : {}),
    ...defined({ purse, keptPurse: first && !purse ? payerOfCharge(first) : undefined }),
  };
}

async function moveToActivity(
  core: Core,
  job: JobId,
  body: { readonly activity: string; readonly reason?: string },
  by: Actor,
): Promise<MovedChargeView | Refusal> {
  await core.catchUp();
  const ending = core.books.endedJob(job);
  if (!ending) return refuse("job-not-possible");
  const [before] = chargesOfJob(core, ending);
  const refusal = await bookActivityMove(core, ending, body, by);
  if (refusal) return refusal;
  await core.catchUp();
  const [after] = chargesOfJob(core, ending);
  const purse = payerOfCharge(after ?? { ending });
  const moved = after?.id === before?.id ? undefined : describeMove(core, after, purse);
  return (
    moved ?? { charge: after?.id ?? chargeIdOf(ending), from: purse, purse, givenBack: zero, charged: zero }
  );
}

/**
 * Rehearses the move of a job's first charge that is not refunded or, with `login`, the charge of pages that were
 * nobody's. Returns what the new payer would be charged.
 */
export async function tryMove(
  core: Core,
  job: JobId,
  { purse, login }: { readonly purse: Purse; readonly login: MoveBody["login"] },
  by: Actor,
): Promise<{ readonly toCharge: Money } | Refusal> {
  const ending = core.books.endedJob(job);
  const open = ending && chargesOfJob(core, ending).find(({ refund }) => !refund);
  const found =
    login === undefined ? (open ?? refuse("charge-not-movable")) : findMoving(core, job, { login });
  if (isRefusal(found)) return found;
  const tried = rehearse(core);
  const outcome = await bookMove(tried, found, { purse }, by);
  if (isRefusal(outcome)) return outcome;
  for (const { row } of tried.accounting.rows(Number.POSITIVE_INFINITY))
    if (row.kind === "charge") return { toCharge: refundableOf({ charge: row })?.paid ?? zero };
  // A move that was already made writes nothing.
  return refuse("charge-not-movable", { gone: 1 });
}

/** `activity:NAME` names the activity itself if that has no budget. */
function findActivityWithoutBudget({ accounting }: Core, { purse, login }: MoveBody): string | undefined {
  const owner = login === undefined ? budgetOwnerOf(purse) : undefined;
  return owner?.kind === "activity" && !accounting.query({ name: "budget", owner }) ? owner.name : undefined;
}

/** A request for a move that was already made gets the same answer, and moves nothing. */
export async function moveCharge(
  core: Core,
  job: JobId,
  { body, by }: { readonly body: MoveBody; readonly by: Actor },
): Promise<MovedChargeView | Refusal> {
  const { purse, reason } = body;
  const other = (["purse", "login", "charge"] as const).find((field) => body[field] !== undefined);
  if (body.activity !== undefined && other) return badInput("activity", "alone", { name: other });
  const activity = body.activity ?? findActivityWithoutBudget(core, body);
  if (activity !== undefined) return moveToActivity(core, job, { activity, ...defined({ reason }) }, by);
  if (purse === undefined) return badInput("purse", "missing");
  const found = findMoving(core, job, body);
  if (isRefusal(found)) return found;
  const { user } = found.whole;
  const own = [user, core.accounting.query({ name: "user", id: user })?.joinedTo];
  const describe = (id: string): MovedChargeView | undefined => {
    const moved = findCharge(core, job, id);
    return moved && own.includes(moved.whole.user) ? describeMove(core, moved, purse) : undefined;
  };
  const findResult = (): MovedChargeView | undefined => describe(movedChargeId(found.id));
  const made = findResult() ?? (body.charge === undefined ? describe(found.id) : undefined);
  if (made) return made;
  const outcome = await bookMove(core, found, { purse, ...defined({ reason }) }, by);
  if (isRefusal(outcome) && outcome.refused !== "command-conflict") return outcome;
  await core.catchUp();
  return findResult() ?? refuse("charge-not-movable", { gone: 1 });
}
