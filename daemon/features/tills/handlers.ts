// The cash desk: tills, payments, receipts, closings.
import { findPayers } from "./payer-search.ts";
import { findReceipts, handOut } from "./receipts.ts";
import { defined } from "../../domain/defined.ts";
import { takenBackOf } from "../../domain/ids.ts";
import { isRefusal } from "../../domain/refusal.ts";
import { mostTakenADay } from "../../domain/takings.ts";
import { noAmounts, type Till } from "../../domain/till.ts";
import { archiveOf } from "./archive.ts";
import type { routes } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import { withAnybody, withUser } from "../../http/find-user.ts";
import { lineView, noSuchTill, seen, tillView, titleOf, vatRuleView, viewOf } from "./views.ts";

export const handlers: Handlers<typeof routes> = {
  "GET /api/v1/tills": (deps) => ({
    tills: deps.accounting.query({ name: "tills" }).map(({ till, state }) => tillView(deps, till, state)),
  }),

  "PUT /api/v1/tills/{till}": async (deps, { params, body, by }) => {
    const { version, here, ...change } = body;
    const before = deps.accounting.query({ name: "till", till: params.till })?.till;
    const first: Till = { name: params.till, box: deps.box, mostADay: mostTakenADay, zone: deps.zone };
    const till = { ...(before ?? first), ...(here ? { box: deps.box } : {}), ...change };
    const set = await deps.accounting.execute({ name: "set-till", by, till, ...defined({ version }) });
    return isRefusal(set) ? set : viewOf(deps, params.till);
  },

  "DELETE /api/v1/tills/{till}": (deps, { params, by }) =>
    deps.accounting.execute({ name: "remove-till", by, till: params.till }),

  "GET /api/v1/tills/{till}/people": (deps, { query }) => findPayers(deps, query.search),

  "POST /api/v1/tills/{till}/opening": async (deps, { params, body, by, id }) =>
    seen(deps, await deps.accounting.execute({ name: "open-till", by, id, till: params.till, ...body })),

  "POST /api/v1/tills/{till}/payments": (
    deps,
    { params: { till: name }, body: { login, amount, form }, by, id },
  ) =>
    withUser(deps, login, async (user) => {
      const reason = titleOf(deps, name);
      const till = { name, form };
      const paid = await deps.accounting.execute({
        name: "top-up",
        by,
        id,
        user: user.id,
        amount,
        reason,
        till,
      });
      if (isRefusal(paid)) return paid;
      const { receipt = "", ...answer } = paid;
      return { ...answer, receipt };
    }),

  "POST /api/v1/tills/{till}/reversals": (deps, { params, body: { payment, reason }, by }) => {
    const id = takenBackOf(payment);
    return deps.accounting.execute({
      name: "take-back",
      by,
      id,
      till: params.till,
      payment,
      ...defined({ reason }),
    });
  },

  "POST /api/v1/tills/{till}/payouts": {
    amount: (_, { body }) => body.amount,
    handle: (deps, { params, body, by, id }) =>
      withAnybody(deps, body.login, ({ id: user }) => {
        const { amount, reason } = body;
        return deps.accounting.execute({
          name: "pay-out-cash",
          by,
          id,
          till: params.till,
          user,
          amount,
          reason,
        });
      }),
  },

  "POST /api/v1/tills/{till}/deposits": async (deps, { params, body, by, id }) =>
    seen(
      deps,
      await deps.accounting.execute({
        name: "empty-till",
        by,
        id,
        till: params.till,
        amounts: { ...noAmounts, ...body },
      }),
    ),

  "POST /api/v1/tills/{till}/count": async (deps, { params, body: { left, ...body }, by, id }) => {
    const counted = { ...noAmounts, ...body };
    return seen(
      deps,
      await deps.accounting.execute({
        name: "close-till",
        by,
        id,
        till: params.till,
        counted,
        left: left ?? counted.cash,
      }),
    );
  },

  "POST /api/v1/tills/{till}/receipts": (deps, { params, body, by, language }) =>
    handOut(deps, params.till, { ...body, by, language }),

  "GET /api/v1/tills/{till}/receipts": (deps, { params, query }) =>
    findReceipts(deps, params.till, query.receipt),

  "GET /api/v1/tills/{till}/lines": (deps, { params, query: { closings, before, limit } }) => {
    if (!deps.accounting.query({ name: "till", till: params.till })) return noSuchTill(params.till);
    const rows = deps.books.tillRows(params.till, { closings, limit: limit + 1, ...defined({ before }) });
    const page = rows.slice(0, limit);
    return {
      lines: page.flatMap(lineView),
      ...(rows.length > limit ? defined({ next: page.at(-1)?.id }) : {}),
    };
  },

  "GET /api/v1/ledger/vat-rule": (deps) => vatRuleView(deps.accounting.query({ name: "vat" })),

  "PUT /api/v1/ledger/vat-rule": async (deps, { body: { version, ...vat }, by }) => {
    const rule = await deps.accounting.execute({ name: "set-vat", by, vat, ...defined({ version }) });
    return isRefusal(rule) ? rule : vatRuleView(rule);
  },

  "GET /api/v1/ledger/archive": (deps, { query: { year } }) => archiveOf(deps, year),
};
