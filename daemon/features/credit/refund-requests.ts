// Refunds that users ask for: which charge a request concerns, and what a decision grants.
import { defined } from "../../domain/defined.ts";
import type { JobId, ReservationId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { orderOfCharge, priceOfPages } from "../../domain/refund.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { RefundRequest } from "../../domain/payment.ts";
import type { MyRefundRequestView, RefundRequestView } from "./routes/refund-requests.ts";
import { chargesOfJob } from "./refunds.ts";
import type { Core } from "../../core.ts";
import type { Money } from "../../domain/money.ts";

export const myView = (
  { books }: Core,
  { user: _user, decision, ...request }: RefundRequest,
): MyRefundRequestView => ({
  ...request,
  title: books.endedJob(request.job as Parameters<typeof books.endedJob>[0])?.title ?? "",
  ...(decision ? { decision } : {}),
});

/** A request for a refund with its user. undefined: the caller may not see that user. */
export function requestView(deps: Core, request: RefundRequest): RefundRequestView | undefined {
  const user = deps.accounting.query({ name: "user", id: request.user });
  return user && { ...myView(deps, request), login: user.login, name: user.name };
}

/** Finds a refund request with its charge, and the pages and amount that an operator's decision grants. */
export function planDecision(
  deps: Core,
  reservation: string,
  body: { readonly pages?: number; readonly amount?: Money },
) {
  const request = deps.accounting
    .query({ name: "refund-requests" })
    .find((each) => each.reservation === reservation);
  const before = request && requestView(deps, request);
  if (!request || !before) return undefined;
  const job = deps.books.endedJob(request.job as JobId);
  const charge = job && chargesOfJob(deps, job).find(({ id }) => id === reservation);
  if (!charge) return undefined;
  const wanted = body.pages ?? (body.amount === undefined ? request.pages : undefined);
  const pages = wanted === undefined ? undefined : Math.min(wanted, request.printed);
  const amount = body.amount ?? priceOfPages(charge, charge.whole, pages ?? request.pages);
  return { request, before, charge, pages, amount };
}

/** Files a request for the first charge of a user's job that nobody has reviewed yet. */
export async function requestRefund(
  deps: Core,
  user: UserId,
  wish: { readonly job: JobId; readonly pages?: number; readonly reason: string },
  by: Actor,
): Promise<RefundRequest | Refusal> {
  const job = deps.books.endedJob(wish.job);
  const charges = (job ? chargesOfJob(deps, job) : []).filter(({ whole }) => whole.user === user);
  if (!job || charges.length === 0)
    return refuse("job-not-possible", { uncharged: job?.user === user ? job.number : wish.job });
  const charge = charges.find(({ id }) => !deps.books.isLookedAt(job.job, id));
  if (!charge) return refuse("refunded-before");
  const printed = charge.whole.pages;
  const pages = Math.min(wish.pages ?? printed, printed);
  const amount = priceOfPages(charge, charge.whole, pages);
  const request = { reservation: charge.id, job: job.job, pages, printed, amount, reason: wish.reason };
  return deps.accounting.execute({ name: "request-refund", by, user, request });
}

/** Grants a request in whole or in part, or refuses it. */
export async function decideRefund(
  deps: Core,
  reservation: ReservationId,
  body: { readonly pages?: number; readonly amount?: Money; readonly reason: string },
  by: Actor,
): Promise<RefundRequestView | Refusal> {
  const plan = planDecision(deps, reservation, body);
  if (!plan) return refuse("no-such-thing", { kind: "refund request", name: reservation });
  const { request, before, charge, pages, amount } = plan;
  const decided = await deps.accounting.execute({
    name: "decide-refund",
    by,
    user: request.user,
    reservation,
    amount,
    reason: body.reason,
    ...defined({ pages, order: orderOfCharge(charge.charge) }),
    // An amount of 0 that the operator gives refuses the request.
    ...(amount === 0 && body.amount === undefined ? { granted: true } : {}),
    ...(before.title === "" ? {} : { title: before.title }),
  });
  return isRefusal(decided) ? decided : (requestView(deps, decided) ?? before);
}
