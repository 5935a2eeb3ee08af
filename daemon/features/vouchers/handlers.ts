// Vouchers: made in batches, printed on sheets, redeemed once.
import type { Core } from "../../core.ts";
import type { Call, Handlers } from "../../http/handler.ts";
import { createBatch, importBatch } from "./batches.ts";
import { batchView, leftOut, noCards, previewView, viewOf } from "./views.ts";
import { planVouchers, type VoucherPlan } from "./voucher-import.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { shownCode } from "../../domain/voucher.ts";
import { voucherIndex } from "./codes.ts";
import { printBatch } from "./batch-sheets.ts";
import { say } from "../../words/index.ts";
import type { routes } from "./routes.ts";
import { withUser } from "../../http/find-user.ts";
import type { VouchersContext } from "./service.ts";
import { creditSize } from "../../http/approvals/act-size.ts";

export const handlers: Handlers<typeof routes, VouchersContext> = {
  "GET /api/v1/vouchers": ({ accounting }) => ({
    batches: accounting
      .query({ name: "voucher-batches" })
      .map(({ batch, used, open }) => batchView(batch, used, open)),
  }),

  "POST /api/v1/vouchers": {
    measure: (_, { body }) => creditSize(money(body.amount * body.count)),
    handle: async (deps, { body, by }) => {
      const made = await createBatch(deps, body, by);
      return isRefusal(made) ? made : { batch: viewOf(deps, made.batch), codes: made.codes.map(shownCode) };
    },
  },

  "POST /api/v1/vouchers/preview": async (deps, call) => {
    const plan = await planUpload(deps, call);
    return isRefusal(plan) ? plan : previewView(plan, call.language);
  },

  "POST /api/v1/vouchers/file": {
    measure: async (deps, call) => {
      const plan = await planUpload(deps, call);
      return isRefusal(plan) ? undefined : creditSize(plan.total);
    },
    handle: async (deps, call) => {
      const { query, by, language } = call;
      const plan = await planUpload(deps, call);
      if (isRefusal(plan)) return plan;
      const isRepeated = plan.refused.some(({ why }) => why === "known");
      if (plan.cards.length === 0 && !isRepeated) return noCards(plan, language);
      const made = await importBatch(deps, plan, query.title ?? say(language, "voucher.imported"), by);
      if (isRefusal(made)) return made;
      return {
        batch: viewOf(deps, made),
        refused: plan.refused.map(({ row }) => row),
        ...leftOut(plan, language),
      };
    },
  },

  "GET /api/v1/vouchers/{batch}/sheets": (deps, { params, language }) =>
    printBatch(deps, params.batch, language),

  "DELETE /api/v1/vouchers/{batch}": async (deps, { params, by }) => {
    const ended = await deps.accounting.execute({ name: "end-vouchers", by, batch: params.batch });
    return isRefusal(ended) ? ended : viewOf(deps, ended);
  },

  "POST /api/v1/users/{login}/vouchers": (deps, { params, body, by, id }) =>
    withUser(deps, params.login, (user) => redeem(deps, { user: user.id, code: body.code, by, id })),

  "POST /api/v1/me/vouchers": (deps, { me, body, by, id }) =>
    redeem(deps, { user: me.id, code: body.code, by, id }),
};

const redeem = (
  { accounting, secrets }: Core,
  {
    user,
    code,
    by,
    id,
  }: { readonly user: UserId; readonly code: string; readonly by: Actor; readonly id: CommandId },
) => accounting.execute({ name: "redeem-voucher", by, id, user, voucher: voucherIndex(secrets, code) });

type Upload = Call<(typeof routes)["POST /api/v1/vouchers/preview"]>;

const planUpload = (deps: Core, { query, document, language }: Upload): Promise<VoucherPlan | Refusal> =>
  planVouchers(deps, document, { ...query, fields: query.columns, isFrench: language === "fr" });
