// Decisions about a past charge: a refund, by a row that names it and takes its VAT out again, or an approval.
import { loggedNumber } from "../../domain/box.ts";
import { dateAt } from "../../domain/calendar.ts";
import { defined } from "../../domain/defined.ts";
import { givenBackToGrants } from "../../domain/grant.ts";
import {
  approvalOf,
  chargingOf,
  type CommandId,
  type JobId,
  jobOfCharge,
  type OrderId,
  refundOf,
  type ReservationId,
  rowId,
  type UserId,
} from "../../domain/ids.ts";
import { atLeast } from "../../domain/job.ts";
import type { JobRow, MoneyRow, Row } from "../../domain/ledger.ts";
import { type Money, zero } from "../../domain/money.ts";
import { type CountedQuota, type CountedUse, mapUse, noUse, quotaUseOf } from "../../domain/quota-usage.ts";
import { partsOfQuota, type QuotaOwner, type QuotaUnit } from "../../domain/quota.ts";
import {
  chargeIdOf,
  type ChargeRows,
  type Refundable,
  refundableOf,
  type RefundedPages,
  refundedPages,
  refundedUse,
  unitsOfCharge,
} from "../../domain/refund.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { mayPrintFor } from "../activities.ts";
import { keys } from "../keys.ts";
import { levelOf, pageRefundsFrom } from "../levels.ts";
import { usageOf } from "../quota-usage.ts";
import { zoneOfOwner } from "../quotas.ts";
import type { Stamp, View } from "../view.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { endingOf } from "./ending.ts";
import { move } from "./movement.ts";
import { countUse, quotasOfAccounts } from "./quota-counts.ts";
import { type EarlierRows, isSameMovement } from "./repeat.ts";
import { settlingOf } from "./settle.ts";
import { taxRefund } from "./vat.ts";

export interface RefundCommands {
  /**
   * Gives back what was charged for a job, or a part of it: once, under an id of its own (decide/refund.ts). Without `pages` they are the
   * share of `amount` in the price. `order`: the charge is that of an order of the print room.
   */
  refund: {
    input: {
      user: UserId;
      reservation: ReservationId;
      amount: Money;
      reason: string;
      pages?: number;
      colorPages?: number;
      order?: OrderId;
    };
    answer: { balance: Money };
  };
  /** Confirms a charge without proof after an administrator looked at it. */
  "approve-charge": { input: { job: JobId }; answer: { done: true } };
}

export const refundCommands: CommandTable<RefundCommands> = {
  refund: {
    decide: refund,
    level: 1,
    observer: "administrator",
    permission: "money.refund",
    offline: "never",
    repeat: isSameRefund,
  },
  "approve-charge": {
    decide: approveCharge,
    level: 1,
    observer: "administrator",
    permission: "jobs.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof RefundCommands> = CommandOf<RefundCommands, N>;

/** Refunds a charge once, in whole or in part: money to the account that paid, pages and money to the quotas that counted them. */
export function refund(
  command: Command<"refund">,
  view: View,
  stamp: Stamp,
  past: EarlierRows,
): { balance: Money } | Refusal {
  const { id, reservation, amount } = command;
  const rows = rowsOfCharge(view, command, past);
  const whole = refundableOf(rows);
  if (!whole || id !== refundOf(reservation)) return refuse("job-not-possible");
  const pages = refundedPages(whole, command);
  const refused = refusesSize(command, whole, pages) ?? refusesLevel(view, command);
  if (refused) return refused;
  const { charge, ending } = rows;
  const { paid } = whole;
  const grants = givenBackToGrants(charge?.grants ?? [], paid, amount);
  const names = {
    ...defined({ corrects: charge?.id ?? ending?.id, job: charge?.job ?? ending?.job }),
    ...(charge ? taxRefund(view, charge, paid, amount) : {}),
    ...(grants.length > 0 ? { grants } : {}),
  };
  const counted = countedUseOf(view, rows);
  const use = counted ? refundedUse(counted.use, rows, whole, { ...pages, amount }) : noUse;
  const changes = countUse(view, { use: mapUse((measure) => -use[measure]), quotas: counted?.quotas ?? [] });
  const quotas = changes.map((change) => ({ ...change, amount: -change.amount }));
  const refunded = { ...unitsOfCharge(rows), ...pages, ...(quotas.length > 0 ? { quotas } : {}) };
  return move(command, view, stamp, {
    movement: "refund",
    names,
    refunded,
    ...defined({ chargedAt: charge?.at }),
  });
}

function refusesSize(
  { user, amount }: Command<"refund">,
  whole: Refundable,
  { pages, colorPages }: RefundedPages,
): Refusal | undefined {
  const paid = user === whole.user ? whole.paid : zero;
  if (amount < 0 || (amount === 0 && pages === 0))
    return refuse("bad-input", { field: "amount", detail: "positive" });
  if (amount > paid) return refuse("bad-input", { field: "amount", detail: "most-money", total: paid });
  if (user !== whole.user) return refuse("job-not-possible");
  if (!Number.isSafeInteger(pages) || pages < 0)
    return refuse("bad-input", { field: "pages", detail: "too-small", n: 0 });
  if (pages > whole.pages) return refuse("bad-input", { field: "pages", detail: "too-big", n: whole.pages });
  const maxColor = Math.min(pages, whole.colorPages);
  const minColor = Math.max(0, pages - (whole.pages - whole.colorPages));
  if (colorPages > maxColor)
    return refuse("bad-input", { field: "colorPages", detail: "too-big", n: maxColor });
  if (!Number.isSafeInteger(colorPages) || colorPages < minColor)
    return refuse("bad-input", { field: "colorPages", detail: "too-small", n: minColor });
  return undefined;
}

/** A box of an earlier version would read such a refund as one of money alone, or not find its charge. */
function refusesLevel(
  view: View,
  { amount, pages, colorPages, order }: Command<"refund">,
): Refusal | undefined {
  const isNew = amount === 0 || pages !== undefined || colorPages !== undefined || order !== undefined;
  return isNew && levelOf(view.get(keys.meta)) < pageRefundsFrom ? refuse("upgrade-under-way") : undefined;
}

/** Use that quotas counted for a charge. Earlier versions named only accounts, and nothing where the job was free. */
function countedUseOf(view: View, { charge, ending }: ChargeRows): CountedUse | undefined {
  const counted = charge?.counted ?? ending?.counted;
  if (counted) return counted;
  const isPaper = ending !== undefined && ending.service !== "scan" && ending.service !== "fax";
  const pages = isPaper ? quotaUseOf({ ...ending, total: zero }) : noUse;
  if (!charge) return ending && { use: pages, quotas: carriedQuotas(view, ending) };
  const accounts = charge.quotas ?? [];
  const named = (unit: QuotaUnit): number | undefined =>
    accounts.find(({ account }) => partsOfQuota(account)?.unit === unit)?.amount;
  const use = mapUse((measure) =>
    isPaper && measure !== "amount" ? pages[measure] : (named(measure === "sheets" ? "pages" : measure) ?? 0),
  );
  return { use, quotas: quotasOfAccounts(view, accounts, charge.at) };
}

/** Quotas of a free job that ended before the counters of an earlier version were taken over. */
function carriedQuotas(
  view: View,
  { user, activity, report, reservation, strength, price, at }: JobRow,
): readonly CountedQuota[] {
  const isOnlyRecorded = reservation === undefined || (price !== undefined && !atLeast(strength, "bound"));
  if (user === undefined || isOnlyRecorded) return [];
  const person = view.get(keys.user(user));
  const owners: QuotaOwner[] = [{ kind: "user", name: user }];
  if (report?.department !== undefined) owners.push({ kind: "department", name: report.department });
  if (person && activity !== undefined && mayPrintFor(view, person, activity))
    owners.push({ kind: "activity", name: activity });
  return owners.flatMap((owner) => {
    const zone = zoneOfOwner(view, owner);
    const carriedAt = usageOf(view, view.today, owner, zone)?.carriedAt;
    return carriedAt !== undefined && at <= carriedAt ? [{ owner, day: dateAt(at, zone) }] : [];
  });
}

/** Approves a charge. A repeat is the same approval. */
function approveCharge(
  { job, by }: Command<"approve-charge">,
  view: View,
  _stamp: Stamp,
  past: EarlierRows,
): { done: true } | Refusal {
  const ended = endingOf(view, job, past);
  if (ended?.review === undefined) return refuse("job-not-possible");
  const act = approvalOf(job);
  if (view.get(keys.row(rowId(act, 0))) === undefined && past(act as CommandId).length === 0)
    view.append(act, {
      kind: "audit",
      act: "charge approved",
      subject: loggedNumber(ended.number, view.get(keys.box(ended.spoolBox))),
      ...(ended.login ? { detail: ended.login } : {}),
      by,
    });
  return { done: true };
}

/** Finds the rows of a charge: in the outbox, or in the ledger, which keeps them for ever. */
function rowsOfCharge(view: View, { reservation, order }: Command<"refund">, past: EarlierRows): ChargeRows {
  const job = jobOfCharge(reservation);
  const act = order === undefined ? settlingOf(reservation) : chargingOf(order);
  const rows: readonly (Row | undefined)[] = [view.get(keys.row(rowId(act, 0))), ...past(act)];
  const charge = rows.find((row): row is MoneyRow => row?.kind === "charge");
  const ending = endingOf(view, job, past);
  // An order has one id for its refund, as every charge: that of its release, else that of its job.
  if (order !== undefined && (charge?.job !== job || reservation !== chargeIdOf({ ...charge, job })))
    return {};
  return defined({ charge, ending: ending && chargeIdOf(ending) === reservation ? ending : undefined });
}

/** Says whether a refund in the ledger came from the same request. */
function isSameRefund(command: Command<"refund">, row: MoneyRow): boolean {
  const { pages = row.pages, colorPages = row.colorPages, amount } = command;
  return (
    pages === row.pages && colorPages === row.colorPages && isSameMovement(command, row, "refund", amount)
  );
}
