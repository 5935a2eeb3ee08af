// The API handlers of the credit feature.

import { defined } from "#domain/defined.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { userCreditSize } from "#http/approvals/request-size.ts";
import { previewId } from "#http/bulk-actions.ts";
import { withActiveOrClosedUser, withCurrentOrFormerUser, withUser } from "#http/find-user.ts";
import type { Handlers } from "#http/handler.ts";
import { runResumably } from "#http/long-requests/resumable.ts";
import { amountOfCorrection, toCorrectionFields } from "./balance-setting.ts";
import { correctMistakes, countCorrectable, sumVat, toMistakeView } from "./book-mistakes.ts";
import { bookForEach, sumBookings } from "./bulk-booking.ts";
import { checkNewCredit } from "./credit-booking.ts";
import { searchEntries } from "./entry-search.ts";
import { measureGift, offerGift, priceGift, takeBackGift, withListedRecipients } from "./gifts.ts";
import { measureGrantRaise } from "./grant-approval-size.ts";
import { buildPlansView, grantCredit, removeGrantPlan, saveGrantPlan } from "./grants.ts";
import { listPayOuts } from "./leaver-credit-list.ts";
import { findReceipt } from "./receipt-view.ts";
import {
  decideRefund,
  listRequestsOf,
  planDecision,
  requestRefund,
  toMyRequestView,
  toRequestView,
} from "./refund-requests.ts";
import type { DebtorView } from "./routes/debts.ts";
import type { routes } from "./routes.ts";
import type { CreditContext } from "./service.ts";
import { readStatementPage } from "./statement-page.ts";
import { clearSuspense, showSuspense } from "./suspense.ts";
import { takeBackTopUps } from "./top-up-reversal.ts";
import { nameReceiver, transferCredit } from "./transfers.ts";
import { sumVatByMonth } from "./vat-months.ts";
import { buildYearArchive } from "./yearly-ledger-archive.ts";

/** Maximum number of debtors listed. Smaller debts appear as the larger ones are settled. */
const maxListed = 1_000;

export const handlers: Handlers<typeof routes, CreditContext> = {
  // List wrongly booked ledger rows, and book correcting entries that refer to them.

  "GET /api/v1/ledger/mistakes": async (core, { query: { skip, limit } }) => {
    const all = await core.books.mistakes();
    return {
      mistakes: all.slice(skip, skip + limit).map((mistake) => toMistakeView(core, mistake)),
      total: all.length,
      correctable: countCorrectable(all),
      vat: sumVat(all),
      debit: 0,
    };
  },

  "POST /api/v1/ledger/corrections": (core, { body, by }) => correctMistakes(core, body.row, by),

  "GET /api/v1/ledger/suspense": (core, { query }) => showSuspense(core, query.skip),

  "POST /api/v1/ledger/suspense/clearings": clearSuspense,

  // Debts of guests and of people who left.

  "GET /api/v1/debts": ({ accounting }, { query }) => {
    const { debtors, count, total } = accounting.query({ name: "debtors", all: query.all, limit: maxListed });
    const people = debtors.flatMap(({ id, standing, amount, department }): DebtorView[] => {
      const user = accounting.query({ name: "user", id });
      return user
        ? [
            {
              id,
              login: user.login,
              name: user.name,
              ...defined({ department }),
              standing,
              limited: user.limited,
              amount,
            },
          ]
        : [];
    });
    return { people, count, total };
  },

  "POST /api/v1/debts/settlements": {
    measure: (_, { body: { people } }) => ({
      kind: "credit",
      people: people.length,
      amount: sumBookings(people),
    }),
    amount: (_, { body }) => sumBookings(body.people),
    handle: async (core, { body: { people, how, reason }, by, id, language }) => {
      const { count, ...result } = await bookForEach(core, { id, people, language }, (booking) =>
        core.accounting.execute({ name: "settle-debt", by, ...booking, how, reason }),
      );
      return { settled: count, ...result };
    },
  },

  // Searches movements of money: by kind, day, amount, user or reason.

  "GET /api/v1/ledger/entries": searchEntries,

  // Refunds that users ask for, and their decision by an operator.

  "GET /api/v1/me/refund-requests": (core, { me }) => ({
    requests: listRequestsOf(core, me.id).map((request) => toMyRequestView(core, request)),
  }),

  "POST /api/v1/me/refund-requests": async (core, { me, body, by }) => {
    const request = await requestRefund(core, me.id, body, by);
    return isRefusal(request) ? request : toMyRequestView(core, request);
  },

  "GET /api/v1/refund-requests": (core) => ({
    requests: core.accounting
      .query({ name: "refund-requests" })
      .flatMap((request) => toRequestView(core, request) ?? []),
  }),

  "PUT /api/v1/refund-requests/{reservation}": {
    amount: (core, { params, body }) => planDecision(core, params.reservation, body)?.amount ?? 0,
    handle: (core, { params, body, by }) => decideRefund(core, params.reservation, body, by),
  },

  // Gifts: the same free credit for several people.

  "POST /api/v1/gifts/preview": (core, { body, by, language }) =>
    priceGift(core, body, { by, id: previewId, language }),

  "POST /api/v1/gifts": {
    measure: (core, { body }) => measureGift(core, body),
    amount: (core, { body }) => measureGift(core, body).amount ?? 0,
    handle: async (core, call) => {
      const body = await withListedRecipients(core, call.body);
      return runResumably(core, "POST /api/v1/gifts", { ...call, body }, (context) =>
        offerGift(context, body, call),
      );
    },
  },

  "POST /api/v1/gifts/reversals": {
    amount: (_, { body }) => body.amount * body.users.length,
    handle: (core, call) =>
      runResumably(core, "POST /api/v1/gifts/reversals", call, (context) =>
        takeBackGift(context, call.body, call),
      ),
  },

  // Grants: free credit given once to a person, or regularly to a group's members.

  "POST /api/v1/users/{login}/grants": {
    measure: (core, { params, body }) => userCreditSize(core, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (core, { params, body, by, id }) =>
      withUser(core, params.login, (user) => grantCredit(core, user, body, { by, id })),
  },

  "GET /api/v1/grants": (core) => buildPlansView(core, core.accounting.query({ name: "grant-plans" })),

  "PUT /api/v1/grants/{group}": {
    measure: (core, { params, body }) => measureGrantRaise(core, params.group, body),
    handle: async (core, { params, body, by }) => {
      const outcome = await saveGrantPlan(core, params.group, body, by);
      return isRefusal(outcome) ? outcome : buildPlansView(core, outcome);
    },
  },

  "DELETE /api/v1/grants/{group}": async (core, { params: { group }, by }) => {
    const outcome = await removeGrantPlan(core, group, by);
    return isRefusal(outcome) ? outcome : { done: true };
  },

  // Dump, verify and archive the ledger, and return a user's statement.

  "GET /api/v1/ledger/rows": ({ books }) => (books.isDamaged ? refuse("ledger-damaged") : books.dump()),

  "GET /api/v1/ledger/verification": async (core) => await core.books.verify(),

  "POST /api/v1/ledger/verification": ({ books, log }) => {
    void (async () => books.verify())().catch((error: unknown) =>
      log.error("the books could not be verified", { error }),
    );
    return books.verification();
  },

  "GET /api/v1/ledger/verification/progress": ({ books }) => books.verification(),

  "GET /api/v1/ledger/statements/{login}": (core, { params, query, language }) =>
    withCurrentOrFormerUser(core, params.login, (user) => readStatementPage(core, user, query, language)),

  "GET /api/v1/ledger/archive": (core, { query: { year } }) =>
    core.books.isDamaged ? refuse("ledger-damaged") : buildYearArchive(core, year),

  // A user's receipts and the monthly VAT totals.

  "GET /api/v1/me/receipt": (core, { me, query }) => findReceipt(core, me, query.of),

  "GET /api/v1/ledger/vat": async (core, { query, signal }) => ({
    months: await sumVatByMonth(core, query.year, signal),
  }),

  // Top-ups and adjustments: credit that an operator books on a user's account by hand.

  "POST /api/v1/users/{login}/top-ups": {
    measure: (core, { params, body }) => userCreditSize(core, params.login, body.amount),
    amount: (_, { body }) => body.amount,
    handle: (core, { params, body, by, id, session }) =>
      withUser(
        core,
        params.login,
        (user) =>
          checkNewCredit(core, { id, user: user.id, amount: body.amount }) ??
          core.accounting.execute({
            name: "top-up",
            by,
            id,
            user: user.id,
            amount: body.amount,
            reason: body.reason,
            // A page repeats a request only at the address from which it came.
            onlyHere: body.onlyHere ?? session !== undefined,
          }),
      ),
  },

  "POST /api/v1/top-ups/reversals": (core, call) =>
    runResumably(core, "POST /api/v1/top-ups/reversals", call, (context) =>
      takeBackTopUps(context, call.body, call),
    ),

  "POST /api/v1/users/{login}/adjustments": {
    measure: (core, { params, body }) =>
      userCreditSize(core, params.login, amountOfCorrection(core, params.login, body)),
    amount: (core, { params, body }) => amountOfCorrection(core, params.login, body),
    handle: (core, { params, body, by, id }) => {
      const howMuch = toCorrectionFields(core, body);
      if (isRefusal(howMuch)) return howMuch;
      if (body.pocket && !core.accounting.query({ name: "every-box-updated" }))
        return refuse("upgrade-under-way");
      return withActiveOrClosedUser(core, params.login, (user) =>
        core.accounting.execute({
          name: "adjust",
          by,
          id,
          user: user.id,
          ...howMuch,
          ...defined({ pocket: body.pocket }),
          reason: body.reason,
        }),
      );
    },
  },

  // Pay-outs: the credit that people who left get back.

  "GET /api/v1/pay-outs": (core) => listPayOuts(core),

  "POST /api/v1/pay-outs": {
    amount: (_, { body }) => sumBookings(body.people),
    handle: async (core, { body: { people, reference }, by, id, language }) => {
      const { count, ...result } = await bookForEach(core, { id, people, language }, (booking) =>
        core.accounting.execute({ name: "pay-out", by, ...booking, reason: reference }),
      );
      return { paid: count, ...result };
    },
  },

  // Transfers: credit that users give to each other.

  "POST /api/v1/me/transfers/receiver": (context, { me, body, browser }) =>
    nameReceiver(context, me, body.to, browser.address),

  "POST /api/v1/me/transfers": (core, { me, body, by, id }) => transferCredit(core, me, body, { by, id }),

  "GET /api/v1/transfers": ({ accounting }) => ({ open: accounting.query({ name: "transfers" }) }),

  "PUT /api/v1/transfers": ({ accounting }, { body: { open }, by }) =>
    accounting.execute({ name: "set-transfers", by, open }),

  // The rule that says when VAT is due.

  "GET /api/v1/ledger/vat-rule": (core) => core.accounting.query({ name: "vat" }),

  "PUT /api/v1/ledger/vat-rule": ({ accounting }, { body: { version, ...vat }, by }) =>
    accounting.execute({ name: "set-vat", by, vat, ...defined({ version }) }),
};
