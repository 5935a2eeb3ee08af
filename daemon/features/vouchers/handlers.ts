// Handlers for vouchers, which are created in batches, printed on sheets and redeemed once.

import type { Core } from "#core.ts";
import { formatVoucherCode } from "#domain/money/voucher-code.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { creditSize } from "#http/approvals/request-size.ts";
import { withUser } from "#http/find-user.ts";
import type { Call, Handlers } from "#http/handler.ts";
import { markIfHeld, rehearse } from "#http/previews.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { say } from "#words/index.ts";
import { chooseLanguage } from "#words/offered-languages.ts";
import { printBatch } from "./batch-sheets.ts";
import { batchValueOf, createBatch, hasNothingToImport, importBatch } from "./batches.ts";
import { redeemOwnVoucher, redeemVoucher } from "./redemption.ts";
import type { routes } from "./routes.ts";
import type { VouchersContext } from "./service.ts";
import { buildBatchView, describeSkippedInput, previewView, refuseEmptyList, toBatchView } from "./views.ts";
import { planVoucherImport, type VoucherPlan } from "./voucher-import.ts";

export const handlers: Handlers<typeof routes, VouchersContext> = {
  "GET /api/v1/vouchers": async ({ accounting }) => {
    const batches = await finishInTurns(accounting.query({ name: "voucher-batches" }));
    return { batches: batches.map(({ batch, used, open }) => toBatchView(batch, used, open)) };
  },

  "POST /api/v1/vouchers": {
    measure: (_, { body }) => creditSize(batchValueOf(body)),
    handle: async (context, { body, by }) => {
      const outcome = await createBatch(context, body, by);
      return isRefusal(outcome)
        ? outcome
        : {
            batch: await buildBatchView(context, outcome.batch),
            codes: outcome.codes.map(formatVoucherCode),
          };
    },
  },

  "POST /api/v1/vouchers/preview": async (context, call) => {
    const plan = await planUpload(context, call);
    if (isRefusal(plan)) return plan;
    const outcome = plan.cards.length > 0 && (await importPlan(rehearse(context), plan, call));
    if (isRefusal(outcome)) return outcome;
    return { ...previewView(plan, call.language), ...markIfHeld(context, creditSize(plan.total)) };
  },

  "POST /api/v1/vouchers/file": {
    measure: async (context, call) => {
      const plan = await planUpload(context, call);
      return isRefusal(plan) ? undefined : creditSize(plan.total);
    },
    handle: async (context, call) => {
      const { language } = call;
      const plan = await planUpload(context, call);
      if (isRefusal(plan)) return plan;
      if (hasNothingToImport(plan)) return refuseEmptyList(plan, language);
      const outcome = await importPlan(context, plan, call);
      if (isRefusal(outcome)) return outcome;
      return {
        batch: await buildBatchView(context, outcome),
        refused: plan.refused.map(({ row }) => row),
        ...describeSkippedInput(plan, language),
      };
    },
  },

  "GET /api/v1/vouchers/{batch}/sheets": (context, { params, language }) =>
    printBatch(context, params.batch, chooseLanguage(context, undefined, language)),

  "DELETE /api/v1/vouchers/{batch}": async (context, { params, by }) => {
    const ended = await context.accounting.execute({ name: "end-vouchers", by, batch: params.batch });
    return isRefusal(ended) ? ended : buildBatchView(context, ended);
  },

  "POST /api/v1/users/{login}/vouchers": (context, { params, body, by, id }) =>
    withUser(context, params.login, (user) =>
      redeemVoucher(context, { user: user.id, code: body.code, by, id }),
    ),

  "POST /api/v1/me/vouchers": (context, { me, body, by, id, browser }) =>
    redeemOwnVoucher(context, me, { code: body.code, by, id }, browser.address),
};

type Upload = Call<(typeof routes)["POST /api/v1/vouchers/preview"]>;

const importPlan = (core: Core, plan: VoucherPlan, { query, by, language }: Upload) =>
  importBatch(core, plan, { title: say(language, "voucher.imported"), ...query }, by);

const planUpload = (core: Core, { query, document, language }: Upload): Promise<VoucherPlan | Refusal> =>
  planVoucherImport(core, document, { ...query, fields: query.columns, isFrench: language === "fr" });
