// Moves an ended job to another activity while its payer stays. No money moves: one audit row says where the job
// stands from now on. A move that changes the payer too is in `charge-move.ts`.
import { defined } from "#domain/defined.ts";
import { type JobId, jobOfCharge, type OrderId, type ReservationId } from "#domain/ids.ts";
import { budgetOwnerOf, isSameBudget } from "#domain/limits/purse.ts";
import { noUse } from "#domain/limits/quota-usage.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import {
  activityMoveId,
  listPriceOfCharge,
  movedChargeId,
  payerOfCharge,
  withoutRefund,
} from "#domain/money/moved-charge.ts";
import { type ChargeRows, refundableOf, unitsOfCharge } from "#domain/money/refund-amount.ts";
import { everyActivity } from "#domain/people/organisational-unit.ts";
import type { User } from "#domain/people/user.ts";
import { notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { budgetOf } from "#state/money/budgets.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { findJobEndRow } from "../jobs/job-ending.ts";
import { recountQuotas, withQuotaOfActivity } from "../limits/moved-quotas.ts";
import {
  countedUseOf,
  describeAuditedJob,
  findChargeRows,
  findRefundRow,
  listActivityMoves,
} from "./refund.ts";

export interface ActivityMoveCommands {
  /** `reservation` and `order` name the job's charge, as for a refund. `activity` is "" for none. */
  "move-to-activity": {
    input: { job: JobId; reservation: ReservationId; order?: OrderId; activity: string };
    answer: Done;
  };
}

export const activityMoveCommands: CommandTable<ActivityMoveCommands> = {
  "move-to-activity": { decide: moveToActivity, ...usualRules.operator("money.refund") },
};

type Command = CommandOf<ActivityMoveCommands>;

/** An activity may be closed, and need not be one of the job's owner. One that only people name has no record. */
export function checkActivityExists(view: View, name: string, user: User | undefined): Refusal | undefined {
  // A budget is found in any spelling, and each spelling would get a line of its own in reports.
  const exists =
    name === "" ||
    view.get(keys.unit("activity", name)) !== undefined ||
    budgetOf(view, { kind: "activity", name })?.owner.name === name ||
    (name !== everyActivity && user?.activities?.includes(name));
  return exists ? undefined : notFound("activity", name);
}

function moveToActivity(command: Command, view: View): Done | Refusal {
  const { reservation, activity, by } = command;
  const job = findJobEndRow(view, command.job);
  const rows = findChargeRows(view, command);
  if (!job || jobOfCharge(reservation) !== job.job || !(rows.charge ?? rows.ending))
    return refuse("job-not-possible");
  const { user: owner } = rows.charge ?? job;
  const user = owner && view.get(keys.user(owner));
  const unknown = checkActivityExists(view, activity, user);
  if (unknown) return unknown;
  const isMovedOn = findChargeRows(view, { reservation: movedChargeId(reservation) }).charge !== undefined;
  if (isMovedOn || isPaidByOtherActivity(view, command, rows))
    return refuse("charge-not-movable", { gone: 1 });
  const from = unitsOfCharge(rows).activity;
  if ((from ?? "") === activity) return done;
  const counted = user && moveQuotaUse(view, command, { user, job, rows });
  view.append(activityMoveId(reservation, listActivityMoves(view, reservation).length + 1), {
    kind: "audit",
    act: "job moved to an activity",
    ...describeAuditedJob(view, job, owner),
    move: { job: job.job, activity, ...defined({ from, counted }) },
    by,
  });
  return done;
}

/** Whatever the budget of an activity pays stands under that activity. */
function isPaidByOtherActivity(view: View, { reservation, activity }: Command, rows: ChargeRows): boolean {
  const payer = budgetOwnerOf(payerOfCharge(rows));
  if (payer?.kind !== "activity" || isSameBudget(payer, { kind: "activity", name: activity })) return false;
  return (refundableOf(rows)?.paid ?? 0) > (findRefundRow(view, reservation)?.legs[0]?.amount ?? 0);
}

interface MovedJob {
  readonly user: User;
  readonly job: JobRow;
  readonly rows: ChargeRows;
}

/** Counts what was not refunded in the quota of the new activity. Returns how the whole charge is now counted. */
function moveQuotaUse(view: View, { reservation, activity }: Command, { user, job, rows }: MovedJob) {
  const whole = refundableOf(rows);
  const isOnlyRecorded = !rows.charge && job.price !== undefined && job.purse === undefined;
  if (!whole || isOnlyRecorded) return undefined;
  const { use = noUse, quotas: former = [], ...offer } = countedUseOf(view, rows) ?? {};
  const before = {
    ...offer,
    use: { ...use, amount: use.amount || listPriceOfCharge(rows, whole) },
    quotas: former,
  };
  const quotas = withQuotaOfActivity(view, former, { user, activity, at: job.at });
  const left = withoutRefund(rows, { whole, counted: before }, findRefundRow(view, reservation)).counted;
  recountQuotas(view, left, { ...left, quotas });
  return { ...before, quotas };
}
