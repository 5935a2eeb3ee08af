// Finds the charges of an ended job with their refunds, and refunds one of them.
import { defined } from "../../domain/defined.ts";
import { type JobId, refundOf, type ReservationId, rowId } from "../../domain/ids.ts";
import type { Actor, JobRow, MoneyRow } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import {
  chargeIdOf,
  type ChargeRows,
  orderOfCharge,
  priceOfPages,
  type Refundable,
  refundableOf,
  refundedPages,
} from "../../domain/refund.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { JobMoney } from "./routes/refunds.ts";
import type { Core } from "../../core.ts";

export interface JobCharge extends ChargeRows {
  readonly id: ReservationId;
  readonly whole: Refundable;
  readonly refund?: MoneyRow;
}

/** Row of the refund of a charge. */
export function refundRowOf({ books }: Pick<Core, "books">, id: ReservationId): MoneyRow | undefined {
  const row = books.entry(rowId(refundOf(id), 0))?.row;
  return row?.kind === "refund" ? row : undefined;
}

/** Charges of a job, that of its own row first. It has several where a cut-off box printed it, too; one without money where it was free. */
export function chargesOfJob(deps: Pick<Core, "books">, ending: JobRow): readonly JobCharge[] {
  const own = chargeIdOf(ending);
  const charges = deps.books
    .chargesOfJob(ending.job)
    .map((charge) => ({ id: chargeIdOf({ ...charge, job: ending.job }), charge }));
  const all: readonly { id: ReservationId; charge?: MoneyRow }[] =
    charges.length > 0 ? charges : [{ id: own }];
  return all
    .toSorted((a, b) => Number(b.id === own) - Number(a.id === own))
    .flatMap(({ id, charge }) => {
      const rows = defined({ charge, ending: id === own ? ending : undefined });
      const whole = refundableOf(rows);
      return whole ? [{ id, ...rows, whole, ...defined({ refund: refundRowOf(deps, id) }) }] : [];
    });
}

function refundablePagesOf(charge: JobCharge): NonNullable<JobMoney["refundablePages"]> {
  const { pages, colorPages } = charge.whole;
  return {
    charge: charge.id,
    pages,
    colorPages,
    colorPrice: colorPages === 0 ? 0 : priceOfPages(charge, charge.whole, colorPages, colorPages),
  };
}

/** Charge of a job, with what was refunded and what can be. */
export function moneyOf(deps: Pick<Core, "books">, ending: JobRow | undefined): JobMoney {
  const charges = ending ? chargesOfJob(deps, ending) : [];
  const lines = charges[0]?.charge?.lines;
  const refunds = charges.flatMap(({ refund }) => refund ?? []);
  const sum = (partOf: (refund: MoneyRow) => number | undefined): number =>
    refunds.reduce((total, each) => total + (partOf(each) ?? 0), 0);
  const pagesGivenBack = sum(({ pages }) => pages);
  const open = charges.find(({ refund }) => !refund);
  return {
    ...(lines ? { lines: [...lines] } : {}),
    ...(refunds.length > 0 ? { givenBack: sum(({ legs }) => legs[0]?.amount) } : {}),
    ...(pagesGivenBack > 0 ? { pagesGivenBack } : {}),
    ...(open && open.whole.paid > 0 ? { refundable: open.whole.paid } : {}),
    ...(open ? { refundablePages: refundablePagesOf(open) } : {}),
  };
}

/** What an operator wants to refund. Without an amount or pages it is the whole charge. */
interface RefundBody {
  readonly amount?: number;
  readonly pages?: number;
  readonly colorPages?: number;
  /** One of several charges of the job; by default its first. */
  readonly charge?: string;
  readonly reason: string;
}

/** Finds the charge of an ended job that an operator wants to refund, and how much of it. undefined: there is none. */
export function planRefund(deps: Core, id: JobId, body: RefundBody) {
  const ending = deps.books.endedJob(id);
  const found = (ending ? chargesOfJob(deps, ending) : []).find(
    (each) => (body.charge ?? each.id) === each.id,
  );
  if (!found) return undefined;
  const pages = body.pages ?? body.colorPages;
  const price =
    pages === undefined ? found.whole.paid : priceOfPages(found, found.whole, pages, body.colorPages);
  return { found, pages, amount: money(body.amount ?? price) };
}

/** Refunds a job for an operator. `name`: the job as the request named it. */
export async function refundJob(
  deps: Core,
  id: JobId,
  name: string | number,
  { body, by }: { readonly body: RefundBody; readonly by: Actor },
) {
  const plan = planRefund(deps, id, body);
  if (!plan) return refuse("job-not-possible", { uncharged: name });
  const { found, pages, amount } = plan;
  const { whole, charge } = found;
  const { colorPages, reason } = body;
  const size = defined({ pages, colorPages, order: orderOfCharge(charge) });
  const command = {
    name: "refund",
    by,
    id: refundOf(found.id),
    user: whole.user,
    reservation: found.id,
    amount,
    reason,
    ...size,
  } as const;
  const outcome = await deps.accounting.execute(command);
  if (isRefusal(outcome))
    return outcome.refused === "command-conflict" ? refuse("refunded-before") : (outcome as Refusal);
  return { givenBack: amount, pages: refundedPages(whole, command).pages, ...outcome };
}
