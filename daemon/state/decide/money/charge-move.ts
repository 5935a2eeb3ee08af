// Moves a charge to another payer: a whole refund and a new charge, in one transaction. The new charge can be
// refunded or moved in its turn. Copies that were nobody's move from the establishment, with nothing to refund.

import { defined } from "#domain/defined.ts";
import {
  type CopierName,
  jobOfCharge,
  type OrderId,
  type ReservationId,
  refundCommandId,
  type UserId,
} from "#domain/ids.ts";
import { type PriceLine, pricesAt } from "#domain/jobs/charges/price.ts";
import { deductOffered, type OfferedSides } from "#domain/limits/offered-pages.ts";
import {
  budgetOwnerOf,
  type Purse,
  payingAccount,
  toBudgetName,
  toPurseField,
} from "#domain/limits/purse.ts";
import { type CountedUse, noUse, quotaUseOf, toOfferedField } from "#domain/limits/quota-usage.ts";
import { type Account, availableCredit, checkSpendable, toRefusedAccount } from "#domain/money/account.ts";
import { ownPartOf } from "#domain/money/charge-funding.ts";
import { type JobRow, type MoneyRow, tallyReportedSides } from "#domain/money/ledger.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import {
  findUnchargedLines,
  isOwnerless,
  listedLinesOf,
  listMovedCharges,
  listPriceOfCharge,
  movedChargeId,
  ownMoneyDue,
  payerOfCharge,
  restMoveCommandId,
  withoutRefund,
} from "#domain/money/moved-charge.ts";
import {
  type ChargeRows,
  type Refundable,
  refundableOf,
  unitsOfCharge,
} from "#domain/money/refund-amount.ts";
import type { User } from "#domain/people/user.ts";
import { addFacts, isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { budgetOf, titleOfBudget } from "#state/money/budgets.ts";
import { findPayerUnder } from "#state/money/moved-payer.ts";
import { isBudgetMember, listOwnPurses } from "#state/money/purse-choice.ts";
import { checkPages, readPurse } from "#state/money/purse-funds.ts";
import { copierNamed, priceCopies } from "#state/prices/copy-pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { findOperator, hasPermissionSomewhere, mayGivePurse } from "../access/limited-operators.ts";
import type { CommandOf, CommandTable } from "../command-table.ts";
import { findJobEndRow } from "../jobs/job-ending.ts";
import { defaultPrice } from "../jobs/price-profiles.ts";
import { offerMovedPages, recountQuotas, withQuotaOfActivity, withShareOf } from "../limits/moved-quotas.ts";
import type { AfterRecall } from "../limits/offered-pages.ts";
import { buildAttribution } from "../limits/quota-counts.ts";
import { isSameMovement } from "../repeated-commands.ts";
import { findHeir } from "../users.ts";
import { checkActivityExists } from "./activity-move.ts";
import { bookCharge } from "./charge.ts";
import { checkShare, openPurse } from "./holds.ts";
import { approveCharge, bookRefund, countedUseOf, findChargeRows, findRefundRow } from "./refund.ts";
import { findMoneyRow } from "./rows.ts";

export interface ChargeMoveCommands {
  /**
   * Has the command id of the charge's refund, so that a charge is either refunded or moved, and only once. What a
   * refund has left to a budget moves under `restMoveCommandId`. With `activity` ("" for none), the job goes to that
   * activity, and `purse` must be the one that `findPayerUnder` names.
   */
  "move-charge": {
    input: {
      user: UserId;
      reservation: ReservationId;
      purse: Purse;
      reason: string;
      order?: OrderId;
      activity?: string;
    } & AfterRecall;
    answer: object;
  };
}

export const chargeMoveCommands: CommandTable<ChargeMoveCommands> = {
  "move-charge": {
    decide: moveCharge,
    observer: "administrator",
    permission: "money.refund",
    offline: "never",
    repeat: (command, row) =>
      row.movedTo !== undefined &&
      isSamePayer(command.user, row.movedTo, command.purse) &&
      isSameMovement(command, row, "refund"),
  },
};

type Command = CommandOf<ChargeMoveCommands>;

/** The charge that is moved. */
interface Source {
  /** Whom the new charge is for. If the old one's account was joined to another, it is that one. */
  readonly user: User;
  readonly rows: ChargeRows;
  /** The charge and those that it was moved from, oldest first. */
  readonly history: readonly MoneyRow[];
  readonly whole: Refundable;
  readonly job: JobRow;
  readonly listed: Money;
  readonly lines: readonly PriceLine[];
  readonly counted: CountedUse;
}

/** The charge that replaces it. */
interface Target {
  readonly purse: Purse;
  readonly activity: string | undefined;
  readonly offered: OfferedSides;
  readonly counted: CountedUse;
}

const isSamePayer = (user: UserId, a: Purse, b: Purse): boolean =>
  payingAccount(user, a) === payingAccount(user, b);

/** The job's row stays nobody's for good, but once its pages are charged, they move like any others. */
const isFirstCharge = ({ job, rows }: Source): boolean => isOwnerless(job) && !rows.charge;

function moveCharge(command: Command, view: View): object | Refusal {
  const source = findSource(command, view);
  if (isRefusal(source)) return source;
  const target = planTarget(command, view, source);
  if (isRefusal(target)) return target;
  const { rows, whole, counted, job } = source;
  if (isFirstCharge(source)) {
    recountQuotas(view, { use: noUse, quotas: [] }, target.counted);
    return (
      chargeTarget(command, view, source, target) ?? approveCharge({ job: job.job, by: command.by }, view)
    );
  }
  const refunded = bookRefund({ ...command, amount: whole.paid }, view, {
    rows,
    paid: whole.paid,
    fields: {
      pages: whole.pages,
      colorPages: whole.colorPages,
      ...toOfferedField(counted.offered),
      movedTo: target.purse,
    },
  });
  if (isRefusal(refunded)) return refunded;
  recountQuotas(view, counted, target.counted);
  moveRefundRequest(view, command.reservation);
  return chargeTarget(command, view, source, target) ?? {};
}

function findSource(command: Command, view: View): Source | Refusal {
  const { id, reservation } = command;
  const found = findChargeRows(view, command);
  const own =
    found.ending && isOwnerless(found.ending)
      ? judgeAsOwn(command, view, found.ending)
      : { rows: found, lines: listedLinesOf(found) };
  if (isRefusal(own)) return own;
  const { rows } = own;
  const whole = refundableOf(rows);
  const job = findJobEndRow(view, jobOfCharge(reservation));
  const refund = findRefundBeforeMove(command, view);
  const expectedId = refund ? restMoveCommandId(reservation) : refundCommandId(reservation);
  if (!job || whole?.user !== command.user || id !== expectedId) return refuse("job-not-possible");
  const charged = view.get(keys.user(whole.user));
  const user = findHeir(view, charged) ?? charged;
  if (!user || user.erasedAt !== undefined) return refuse("account-closed");
  const listed = listPriceOfCharge(rows, whole);
  if (listed === 0 || (refund && refund.legs[0]?.amount === listed)) return refuse("charge-not-movable");
  const { use = noUse, offered, quotas = [] } = countedUseOf(view, rows) ?? {};
  const counted = { use: { ...use, amount: use.amount || listed }, ...toOfferedField(offered), quotas };
  const history = listMovedCharges(rows.charge, (row) => findMoneyRow(view, row));
  const lines = rows.charge?.purse === "establishment" ? findUnchargedLines(history, job) : own.lines;
  if (!refund) return { user, rows, history, whole, job, listed, lines, counted };
  const rest = withoutRefund(rows, { whole, counted }, refund);
  return { user, rows, history, job, ...rest, listed: rest.whole.paid, lines: [] };
}

/** Only a budget's money is given back in two steps. A person's has VAT and grants, which one refund has to divide. */
function findRefundBeforeMove({ reservation, activity }: Command, view: View): MoneyRow | undefined {
  const refund = activity === undefined ? undefined : findRefundRow(view, reservation);
  return refund?.movedTo === undefined && budgetOwnerOf(refund?.purse) ? refund : undefined;
}

/** A move to an activity charges its budget for anybody, if the operator could let that person charge it. */
function mayChargeForAnybody(view: View, { by, purse, activity }: Command): boolean {
  const operator = activity === undefined ? undefined : findOperator(view, by);
  return operator === "unlimited" || (operator !== undefined && mayGivePurse(view, operator, purse));
}

/** Prices and counts nobody's pages as if the person had made them on that day, at the establishment's expense. */
function judgeAsOwn(command: Command, view: View, job: JobRow): Pick<Source, "rows" | "lines"> | Refusal {
  // Naming a job's owner and ending its review go beyond the right to refund.
  const operator = findOperator(view, command.by);
  if (operator !== "unlimited" && !(operator && hasPermissionSomewhere(operator, "jobs.change")))
    return refuse("account-authorization-failed");
  if (findChargeRows(view, { reservation: movedChargeId(command.reservation) }).charge)
    return refuse("charge-not-movable", { gone: 1 });
  const user = view.get(keys.user(command.user));
  const { service, report } = job;
  if (!user || !report || !service || service === "print") return refuse("job-not-possible");
  const sides = tallyReportedSides(report.sides);
  const copier = copierNamed(view, job.queue as string as CopierName);
  return view.part({ at: job.at }, (then) => {
    const purse = "establishment";
    const { quote } = priceCopies(then, copier, user, { service, sides, part: { sides, paidBy: purse } });
    const { quotas = [], ...units } = buildAttribution(then, user, undefined);
    const counted = { use: quotaUseOf(quote), quotas };
    const owned = {
      user: user.id,
      purse,
      price: quote.total,
      counted,
      report: { ...report, ...units },
    } as const;
    return { rows: { ending: { ...job, ...owned } }, lines: quote.lines };
  });
}

/**
 * A budget or the establishment must be one of the person's payers, unless the job is moved to an activity. An
 * operator may charge credit where the person may not choose it.
 */
function checkPayer(view: View, { user, rows }: Source, command: Command): Purse | Refusal {
  const { purse, activity } = command;
  if (activity !== undefined) {
    const unknown = checkActivityExists(view, activity, user);
    if (unknown) return unknown;
    if (purse !== findPayerUnder(view, user, payerOfCharge(rows), activity))
      return refuse("charge-not-movable", { gone: 1 });
  } else if (purse === "establishment") {
    if (!listOwnPurses(view, user).includes(purse)) return refuse("charge-not-movable", { establishment: 1 });
  }
  if (isSamePayer(user.id, purse, payerOfCharge(rows))) return refuse("charge-not-movable", { same: 1 });
  const owner = budgetOwnerOf(purse);
  if (!owner) return user.closed && purse === "credit" ? refuse("account-closed") : purse;
  const budget = budgetOf(view, owner);
  const mayCharge = isBudgetMember(view, user, owner) || mayChargeForAnybody(view, command);
  return budget && mayCharge
    ? toBudgetName(budget.owner)
    : refuse("purse-not-allowed", { name: titleOfBudget(view, owner) });
}

function planTarget(command: Command, view: View, source: Source): Target | Refusal {
  const { user, rows, whole, job, listed, lines, counted } = source;
  const purse = checkPayer(view, source, command);
  if (isRefusal(purse)) return purse;
  const former = unitsOfCharge(rows).activity;
  const owner = budgetOwnerOf(purse);
  const { sheets, service = "print" } = job;
  const onPaper = service === "scan" || service === "fax" ? { impressions: 0, impressionsColor: 0 } : job;
  const declined = checkPages(view, purse, { ...onPaper, total: listed });
  if (declined) return declined;
  const account = readPurse(view, user.id, purse)?.payable;
  const beyond =
    owner && account && checkShare(view, user, { owner, account, amount: listed }, command.recalled);
  if (beyond) return addFacts(beyond, { payer: titleOfBudget(view, owner) });
  const activity = (command.activity ?? (owner?.kind === "activity" ? owner.name : former)) || undefined;
  const ofUnits =
    activity === former
      ? counted.quotas
      : withQuotaOfActivity(view, counted.quotas, { user, activity: activity ?? "", at: job.at });
  const quotas = withShareOf(view, ofUnits, user, purse);
  const sides = { ...whole, sheets, service, total: listed, lines };
  const paidBefore = source.history.findLast((charge) => ownPartOf(charge) > 0);
  const atMost = paidBefore && ((paidBefore.counted ?? job.counted)?.offered ?? noUse);
  const offered =
    purse !== "credit"
      ? { use: noUse, tally: [] }
      : offerMovedPages(view, {
          user,
          activity,
          quotas,
          sides,
          ...defined({ recalled: command.recalled, atMost }),
        });
  if (isRefusal(offered)) return offered;
  return { purse, activity, offered, counted: { use: counted.use, ...toOfferedField(offered.use), quotas } };
}

function chargeTarget(command: Command, view: View, source: Source, target: Target): Refusal | undefined {
  const { user, rows, history, whole, job, listed, lines: listedLines } = source;
  const { purse, activity, offered, counted } = target;
  // The establishment has no account. Its charge takes nothing from the person's, and records the price.
  const isFree = purse === "establishment";
  const { total, lines } = isFree
    ? { total: zero, lines: [] }
    : deductOffered({ total: listed, lines: listedLines }, offered);
  const before = openPurse(view, user, isFree ? "credit" : purse);
  const funds = readPurse(view, user.id, isFree ? "credit" : purse);
  if (!before || !funds) return refuse("account-closed");
  // As at the copier, copies beyond a person's credit become a debt.
  const mayOwe = isFirstCharge(source) && purse === "credit";
  if (!isFree && checkSpendable(funds.payable, total)) {
    const shortfall = refuseShortfall(view, { user, purse, account: funds.payable, total });
    if (!mayOwe || shortfall.with?.lent) return shortfall;
  }
  const funding = {
    id: movedChargeId(command.reservation),
    job: job.job,
    settler: view.box,
    holds: [{ account: before.id, amount: zero }],
    user: user.id,
    attribution: {
      ...defined({ department: unitsOfCharge(rows).department, activity }),
      ...toPurseField(purse),
    },
    profile: { vat: vatRateOfJob(view, job, history) },
    by: command.by,
    at: job.at,
  };
  const bill = {
    lines: listedLines.length > 0 ? lines : [],
    charges: [{ account: before.id, amount: total }],
  };
  bookCharge(view, funding, bill, {
    mayOwe,
    minOwn: ownMoneyDue(history),
    fields: {
      ...defined({ corrects: (rows.charge ?? rows.ending)?.id }),
      reason: command.reason,
      movedFrom: payerOfCharge(rows),
      ...(isFree ? { price: listed } : {}),
      standalone: true,
      pages: whole.pages,
      colorPages: whole.colorPages,
      counted,
    },
  });
  return undefined;
}

interface Shortfall {
  readonly user: User;
  readonly purse: Purse;
  readonly account: Account;
  readonly total: Money;
}

/** With `lent`, the box recalls what other boxes hold and tries again. */
function refuseShortfall(view: View, { user, purse, account: stored, total }: Shortfall): Refusal {
  const account = toRefusedAccount(stored, total);
  const owner = budgetOwnerOf(purse);
  const missing = money(total - availableCredit(account));
  return refuse(owner ? "budget-reached" : "account-limit-reached", {
    payer: owner ? titleOfBudget(view, owner) : user.login,
    account: account.id,
    missing,
    ...(account.allowances >= missing ? { lent: account.allowances } : {}),
  });
}

/** Returns the VAT rate of a job's day. If neither its row nor its charges say it, today's prices have to. */
export function vatRateOfJob(
  view: View,
  job: Partial<JobRow> & Pick<JobRow, "at">,
  charges: readonly MoneyRow[],
): number {
  const { printer, queue, service, at, vatRate = charges.find(({ vat }) => vat)?.vat?.permille } = job;
  if (vatRate !== undefined) return vatRate;
  // The row of a copier's job names the copier as its queue.
  const copier = service && view.get(keys.copier(queue as string as CopierName));
  const name = copier?.price ?? (printer && view.get(keys.printer(printer))?.price) ?? defaultPrice;
  const profile = view.get(keys.price(name));
  return (profile && pricesAt(profile, at).vat) ?? 0;
}

/** The person's request for a refund follows the charge. */
function moveRefundRequest(view: View, from: ReservationId): void {
  const request = view.get(keys.refundRequest(from));
  if (!request) return;
  const reservation = movedChargeId(from);
  view.delete(keys.refundRequest(from));
  view.put(keys.refundRequest(reservation), { ...request, reservation });
}
