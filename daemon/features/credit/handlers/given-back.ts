// Money that is given back: refunds that people ask for, credit of people who left, and credit given to others.
import { defined } from "../../../domain/defined.ts";
import type { CommandId, JobId, ReservationId, UserId } from "../../../domain/ids.ts";
import type { RefundRequest } from "../../../domain/payment.ts";
import { orderOfCharge, priceOfPages } from "../../../domain/refund.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { sentence } from "../../../words/refusals.ts";
import type {
  givenBackRoutes,
  LeaverView,
  MyRefundRequestView,
  RefundRequestView,
} from "../routes/given-back.ts";
import type { Handlers } from "../../../http/handler.ts";
import { chargesOfJob } from "../refunds.ts";
import { noSuchUser } from "../../../http/find-user.ts";
import type { Core } from "../../../core.ts";
import type { Money } from "../../../domain/money.ts";
import { sumOf } from "../../../http/approvals/act-size.ts";

export const givenBackHandlers: Handlers<typeof givenBackRoutes> = {
  "GET /api/v1/me/refund-requests": (deps, { me }) => ({
    requests: deps.accounting
      .ask({ name: "refund-requests" })
      .filter(({ user }) => user === me.id)
      .map((request) => myView(deps, request)),
  }),

  "POST /api/v1/me/refund-requests": async (deps, { me, body, by }) => {
    const job = deps.books.endedJob(body.job);
    const charges = (job ? chargesOfJob(deps, job) : []).filter(({ whole }) => whole.user === me.id);
    if (!job || charges.length === 0)
      return refuse("job-not-possible", { uncharged: job?.user === me.id ? job.number : body.job });
    const charge = charges.find(({ id }) => !deps.books.isLookedAt(job.job, id));
    if (!charge) return refuse("refunded-before");
    const printed = charge.whole.pages;
    const pages = Math.min(body.pages ?? printed, printed);
    const amount = priceOfPages(charge, charge.whole, pages);
    const request = { reservation: charge.id, job: job.job, pages, printed, amount, reason: body.reason };
    const asked = await deps.accounting.propose({ name: "request-refund", by, user: me.id, request });
    return isRefusal(asked) ? asked : myView(deps, asked);
  },

  "POST /api/v1/me/transfers": async ({ accounting }, { me, body, by, id }) => {
    // Only the exact login: no user's name is looked up here.
    const to = accounting.ask({ name: "user-by-login", login: body.to });
    if (!to) return noSuchUser(body.to);
    const reason = `${me.login} → ${to.login}`;
    return accounting.propose({
      name: "transfer",
      by,
      id,
      user: me.id,
      to: to.id,
      amount: body.amount,
      reason,
    });
  },

  "GET /api/v1/refund-requests": (deps) => ({
    requests: deps.accounting
      .ask({ name: "refund-requests" })
      .flatMap((request) => requestView(deps, request) ?? []),
  }),

  "PUT /api/v1/refund-requests/{reservation}": {
    amount: (deps, { params, body }) => planDecision(deps, params.reservation, body)?.amount ?? 0,
    handle: async (deps, { params: { reservation }, body, by }) => {
      const plan = planDecision(deps, reservation, body);
      if (!plan) return refuse("no-such-thing", { kind: "refund request", name: reservation });
      const { request, before, charge, pages, amount } = plan;
      const decided = await deps.accounting.propose({
        name: "decide-refund",
        by,
        user: request.user,
        reservation: reservation as ReservationId,
        amount,
        reason: body.reason,
        ...defined({ pages, order: orderOfCharge(charge.charge) }),
        // An amount of 0 that the operator gives refuses the request.
        ...(amount === 0 && body.amount === undefined ? { granted: true } : {}),
        ...(before.title === "" ? {} : { title: before.title }),
      });
      return isRefusal(decided) ? decided : (requestView(deps, decided) ?? before);
    },
  },

  "GET /api/v1/pay-outs": (deps) => {
    const people = leavers(deps);
    return { people, total: people.reduce((sum, { amount }) => sum + amount, 0) };
  },

  "POST /api/v1/pay-outs": {
    amount: (_, { body }) => sumOf(body.people.map(({ amount }) => amount)),
    handle: async (deps, { body: { people, reference }, by, id, language }) => {
      const failed: { name: string; sentence: string }[] = [];
      const done: number[] = [];
      for (const { id: user, amount } of people) {
        const name = deps.accounting.ask({ name: "user", id: user })?.name;
        const own = `${id}.${user}` as CommandId;
        const outcome =
          name === undefined
            ? noSuchUser(user)
            : await deps.accounting.propose({
                name: "pay-out",
                by,
                id: own,
                user,
                amount,
                reason: reference,
              });
        if (isRefusal(outcome))
          failed.push({ name: name ?? user, sentence: sentence(language, outcome, deps.currency) });
        else done.push(amount);
      }
      return { paid: done.length, amount: done.reduce((sum, amount) => sum + amount, 0), failed };
    },
  },

  "GET /api/v1/transfers": ({ accounting }) => ({ open: accounting.ask({ name: "transfers" }) }),

  "PUT /api/v1/transfers": ({ accounting }, { body: { open }, by }) =>
    accounting.propose({ name: "set-transfers", by, open }),
};

const myView = (
  { books }: Core,
  { user: _user, decision, ...request }: RefundRequest,
): MyRefundRequestView => ({
  ...request,
  title: books.endedJob(request.job as Parameters<typeof books.endedJob>[0])?.title ?? "",
  ...(decision ? { decision } : {}),
});

/** A request for a refund with its user. undefined: the caller may not see that user. */
function requestView(deps: Core, request: RefundRequest): RefundRequestView | undefined {
  const user = deps.accounting.ask({ name: "user", id: request.user });
  return user && { ...myView(deps, request), login: user.login, name: user.name };
}

/** People on one list: with more, the accountant pays the first ones first. */
const mostLeavers = 1_000;

function leavers({ accounting }: Core): LeaverView[] {
  const { users } = accounting.ask({
    name: "people",
    sort: "login",
    down: false,
    words: [],
    closed: true,
    limit: mostLeavers,
  });
  return users.flatMap(({ id, login, name, department }): LeaverView[] => {
    const { own = 0 } = accounting.ask({ name: "user-credit", user: id as UserId }) ?? {};
    return own > 0 ? [{ id, login, name, ...defined({ department }), amount: own }] : [];
  });
}

/** Finds a refund request with its charge, and the pages and amount that an operator's decision grants. */
function planDecision(
  deps: Core,
  reservation: string,
  body: { readonly pages?: number; readonly amount?: Money },
) {
  const request = deps.accounting
    .ask({ name: "refund-requests" })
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
