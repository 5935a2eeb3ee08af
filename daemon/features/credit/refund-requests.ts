// Refund requests from users: finds the charge that a request concerns, and applies an operator's decision.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, ReservationId, UserId } from "#domain/ids.ts";
import { hiddenTitle } from "#domain/jobs/hidden-title.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { isMixed, orderOfCharge, priceOfPages } from "#domain/money/refund-amount.ts";
import type { RefundRequest } from "#domain/money/refund-request.ts";
import { listOwnIds } from "#domain/people/user.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { chargesOfJob, type JobCharge, withCurrentPayer } from "./job-refund-lookup.ts";
import type { MyRefundRequestView, RefundRequestView } from "./routes/refund-requests.ts";

export function toMyRequestView(
  core: Core,
  { user: _user, decision, ...request }: RefundRequest,
): MyRefundRequestView {
  const job = core.books.endedJob(request.job as JobId);
  const { purse, offered } = job ? withCurrentPayer(core, job) : {};
  return {
    ...request,
    title: job?.title ?? "",
    ...defined({ purse, decision }),
    ...(offered ? { offered: true } : {}),
  };
}

/**
 * Adds the user's login and name to a refund request. Returns undefined if the caller may not see that user.
 */
export function toRequestView(core: Core, request: RefundRequest): RefundRequestView | undefined {
  const user = core.accounting.query({ name: "user", id: request.user });
  const charge = user && describeOpenCharge(core, request);
  const mixed = charge && isMixed(charge) ? charge : undefined;
  return (
    user && {
      ...toMyRequestView(core, request),
      login: user.login,
      name: user.name,
      ...defined({ charge, mixed }),
    }
  );
}

function findCharge(core: Core, { job, reservation }: RefundRequest): JobCharge | undefined {
  const ending = core.books.endedJob(job as JobId);
  return ending && chargesOfJob(core, ending).find(({ id }) => id === reservation);
}

/** Returns the figures for pricing a partial refund, if the request is open. */
export function describeOpenCharge(core: Core, request: RefundRequest): RefundRequestView["charge"] {
  const found = request.decision ? undefined : findCharge(core, request);
  if (!found) return undefined;
  const { user: _user, ...whole } = found.whole;
  const lines = (found.charge?.lines ?? []).map(({ impressions, color, sheets, finished, amount }) => ({
    impressions,
    color,
    ...defined({ sheets, finished }),
    amount,
  }));
  return { ...whole, lines };
}

/** Finds a refund request with its charge, and the pages and amount that an operator's decision grants. */
export function planDecision(
  core: Core,
  reservation: string,
  body: { readonly pages?: number; readonly colorPages?: number; readonly amount?: Money },
) {
  const request = core.accounting
    .query({ name: "refund-requests" })
    .find((each) => each.reservation === reservation);
  const before = request && toRequestView(core, request);
  if (!request || !before) return undefined;
  const charge = findCharge(core, request);
  if (!charge) return undefined;
  const requestedPages = body.pages ?? (body.amount === undefined ? request.pages : undefined);
  const pages = requestedPages === undefined ? undefined : Math.min(requestedPages, request.printed);
  const amount = body.amount ?? priceOfPages(charge, charge.whole, pages ?? request.pages, body.colorPages);
  return { request, before, charge, pages, amount };
}

/**
 * Files a user's refund request for a job. It applies to the first of the job's charges that has not been
 * reviewed yet.
 */
export async function requestRefund(
  core: Core,
  user: UserId,
  input: { readonly job: JobId; readonly pages?: number; readonly reason: string },
  by: Actor,
): Promise<RefundRequest | Refusal> {
  const job = core.books.endedJob(input.job);
  const own = listOwnIds(core.accounting.query({ name: "user", id: user }) ?? { id: user });
  const charges = (job ? chargesOfJob(core, job) : []).filter(({ whole }) => own.includes(whole.user));
  if (!job || charges.length === 0)
    return refuse("job-not-possible", { uncharged: job?.user === user ? job.number : input.job });
  const charge = charges.find(({ id }) => !core.books.isLookedAt(job.job, id));
  if (!charge) return refuse("refunded-before");
  const printed = charge.whole.pages;
  const pages = Math.min(input.pages ?? printed, printed);
  const amount = priceOfPages(charge, charge.whole, pages);
  const request = { reservation: charge.id, job: job.job, pages, printed, amount, reason: input.reason };
  return core.accounting.execute({ name: "request-refund", by, user, request });
}

/** Grants a request in whole or in part, or refuses it. */
export async function decideRefund(
  core: Core,
  reservation: ReservationId,
  body: Parameters<typeof planDecision>[2] & { readonly reason: string },
  by: Actor,
): Promise<RefundRequestView | Refusal> {
  const plan = planDecision(core, reservation, body);
  if (!plan) return notFound("refund request", reservation);
  const { request, before, charge, pages, amount } = plan;
  const decided = await core.accounting.execute({
    name: "decide-refund",
    by,
    user: request.user,
    reservation,
    amount,
    reason: body.reason,
    ...defined({ pages, colorPages: body.colorPages, order: orderOfCharge(charge.charge) }),
    // A computed amount of 0 (a free job) still grants the request; only an explicit 0 from the operator
    // refuses it.
    ...(amount === 0 && body.amount === undefined ? { granted: true } : {}),
    ...(before.title === "" || before.title === hiddenTitle ? {} : { title: before.title }),
  });
  return isRefusal(decided) ? decided : (toRequestView(core, decided) ?? before);
}

export const listRequestsOf = ({ accounting }: Core, user: UserId): RefundRequest[] =>
  accounting.query({ name: "refund-requests" }).filter((request) => request.user === user);
