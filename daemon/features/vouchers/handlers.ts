// Vouchers: made in batches, printed on sheets, redeemed once.
import { defined } from "../../domain/defined.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { money, type Money } from "../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { mostAddedAtOnce, shownCode, type VoucherBatch } from "../../domain/voucher.ts";
import { ignoredColumns } from "../../runtime/sheets/table.ts";
import { planVouchers, type VoucherPlan } from "./voucher-import.ts";
import { codesOf, voucherIndex } from "./codes.ts";
import { voucherSheets } from "./voucher-sheets-file.ts";
import { uuidv7 } from "../../runtime/random.ts";
import { type Language, say } from "../../words/index.ts";
import type { VoucherBatchView, routes } from "./routes.ts";
import { beginningOf, dayAt } from "../../runtime/days.ts";
import type { Handlers } from "../../http/handler.ts";
import { rowSentences } from "../../http/refused-rows.ts";
import { withUser } from "../../http/find-user.ts";
import type { VouchersContext } from "./service.ts";
import { creditSize } from "../../http/approvals/act-size.ts";
import { dayMs } from "../../domain/time-units.ts";

/** Sums by value and end that a preview lists. */
const maxKindsShown = 50;

interface NewCard {
  readonly code: string;
  readonly amount: Money;
  readonly endsAt?: number;
}

export const handlers: Handlers<typeof routes, VouchersContext> = {
  "GET /api/v1/vouchers": ({ accounting }) => ({
    batches: accounting
      .ask({ name: "voucher-batches" })
      .map(({ batch, used, open }) => batchView(batch, used, open)),
  }),

  "POST /api/v1/vouchers": {
    measure: (_, { body }) => creditSize(money(body.amount * body.count)),
    handle: async (deps, { body, by }) => {
      const { title, amount, count, endsAt } = body;
      if (endsAt !== undefined && endsAt <= deps.clock.now())
        return refuse("bad-input", { field: "endsAt", detail: "past" });
      const id = uuidv7(deps.clock.now(), deps.random);
      const codes = codesOf(deps.secrets, id, count);
      const made = await addAll(
        deps,
        by,
        { id, title, amount, ...defined({ endsAt }) },
        codes.map((code) => ({ code, amount })),
      );
      return isRefusal(made) ? made : { batch: viewOf(deps, made), codes: codes.map(shownCode) };
    },
  },

  "POST /api/v1/vouchers/preview": async (deps, { query, document, language }) => {
    const plan = await planVouchers(deps, document, {
      ...query,
      fields: query.columns,
      isFrench: language === "fr",
    });
    if (isRefusal(plan)) return plan;
    const { table, cards, total } = plan;
    const kinds = [...Map.groupBy(cards, ({ amount, ends }) => `${amount} ${ends}`).values()].slice(
      0,
      maxKindsShown,
    );
    return {
      columns: [...table.columns],
      count: cards.length,
      total,
      kinds: kinds.flatMap(([card, ...others]) =>
        card ? [{ amount: card.amount, count: others.length + 1, ...defined({ ends: card.ends }) }] : [],
      ),
      ...leftOut(plan, language),
    };
  },

  "POST /api/v1/vouchers/file": {
    measure: async (deps, { document, query, language }) => {
      const plan = await planVouchers(deps, document, {
        ...query,
        fields: query.columns,
        isFrench: language === "fr",
      });
      return isRefusal(plan) ? undefined : creditSize(plan.total);
    },
    handle: async (deps, { query, by, document, language }) => {
      const plan = await planVouchers(deps, document, {
        ...query,
        fields: query.columns,
        isFrench: language === "fr",
      });
      if (isRefusal(plan)) return plan;
      const isRepeated = plan.refused.some(({ why }) => why === "known");
      if (plan.cards.length === 0 && !isRepeated) return noCards(plan, language);
      const { cards, ...common } = commonEnd(plan, deps.zone);
      const title = query.title ?? say(language, "voucher.imported");
      const made = await addAll(
        deps,
        by,
        { id: uuidv7(deps.clock.now(), deps.random), title, imported: true, ...common },
        cards,
      );
      if (isRefusal(made)) return made;
      return {
        batch: viewOf(deps, made),
        refused: plan.refused.map(({ row }) => row),
        ...leftOut(plan, language),
      };
    },
  },

  "GET /api/v1/vouchers/{batch}/sheets": async (deps, { params, language }) => {
    const batch = deps.accounting.ask({ name: "voucher-batch", batch: params.batch });
    if (!batch || batch.imported || batch.amount === undefined) return noSuchBatch(params.batch);
    const { id, title, amount, count, endsAt } = batch;
    const codes = codesOf(deps.secrets, id, count).map(shownCode);
    const site = deps.config.box.name;
    const { http, https = http } = deps.addresses();
    const order = {
      codes,
      title,
      amount,
      site,
      language,
      currency: deps.currency,
      zone: deps.zone,
      page: https,
      ...defined({ endsAt }),
    };
    return {
      name: `${title.replaceAll(/[^\p{L}\p{N}]+/gu, "-")}.pdf`,
      type: "application/pdf",
      body: await voucherSheets(order),
    };
  },

  "DELETE /api/v1/vouchers/{batch}": async (deps, { params, by }) => {
    const ended = await deps.accounting.propose({ name: "end-vouchers", by, batch: params.batch });
    return isRefusal(ended) ? ended : viewOf(deps, ended);
  },

  "POST /api/v1/users/{login}/vouchers": (deps, { params, body, by, id }) =>
    withUser(deps, params.login, (user) => redeem(deps, { user: user.id, code: body.code, by, id })),

  "POST /api/v1/me/vouchers": (deps, { me, body, by, id }) =>
    redeem(deps, { user: me.id, code: body.code, by, id }),
};

const noSuchBatch = (name: string): Refusal => refuse("no-such-thing", { kind: "vouchers", name });

const redeem = (
  { accounting, secrets }: VouchersContext,
  {
    user,
    code,
    by,
    id,
  }: { readonly user: UserId; readonly code: string; readonly by: Actor; readonly id: CommandId },
) => accounting.propose({ name: "redeem-voucher", by, id, user, voucher: voucherIndex(secrets, code) });

const leftOut = ({ table, refused }: VoucherPlan, language: Language) => ({
  problems: rowSentences(language, "import.voucher", refused),
  refusedInAll: refused.length,
  ignored: ignoredColumns(table),
});

function noCards({ refused }: VoucherPlan, language: Language): Refusal {
  const [first] = rowSentences(language, "import.voucher", refused);
  return refuse("bad-input", {
    field: "file",
    ...(first ? { detail: "no-cards-because", ...first } : { detail: "no-cards" }),
  });
}

/** Gives the batch the value and the last end that its cards share; a card that ends earlier keeps an end of its own. */
function commonEnd(
  { cards }: VoucherPlan,
  zone: string,
): Pick<VoucherBatch, "amount" | "endsAt"> & { readonly cards: readonly NewCard[] } {
  const days = new Set(cards.map(({ ends }) => ends));
  // The last day counts, also one of 23 or 25 hours.
  const endOf = (day: string): number => beginningOf(dayAt(beginningOf(day, zone) + 1.5 * dayMs, zone), zone);
  const ends = new Map([...days].map((day) => [day, day === undefined ? undefined : endOf(day)]));
  const last = days.has(undefined) ? undefined : [...days].sort().at(-1);
  const [amount, another] = new Set(cards.map((card) => card.amount));
  return {
    cards: cards.map((card) => ({
      code: card.code,
      amount: card.amount,
      ...defined({ endsAt: card.ends === last ? undefined : ends.get(card.ends) }),
    })),
    ...defined({ amount: another === undefined ? amount : undefined, endsAt: ends.get(last) }),
  };
}

/** Adds the cards in several commands: each card is a key of its transaction. Those with ends go first: a refusal then leaves no half batch. */
async function addAll(
  { accounting, secrets }: VouchersContext,
  by: Actor,
  batch: Omit<VoucherBatch, "count" | "madeAt" | "by" | "ended">,
  all: readonly NewCard[],
): Promise<VoucherBatch | Refusal> {
  const sorted = all.toSorted((a, b) => Number(a.endsAt === undefined) - Number(b.endsAt === undefined));
  for (let i = 0; ; i += mostAddedAtOnce) {
    const cards = sorted
      .slice(i, i + mostAddedAtOnce)
      .map(({ code, ...card }) => ({ index: voucherIndex(secrets, code), ...card }));
    const made = await accounting.propose({ name: "add-vouchers", by, batch, cards });
    if (isRefusal(made) || i + mostAddedAtOnce >= sorted.length) return made;
  }
}

function viewOf({ accounting }: VouchersContext, batch: VoucherBatch): VoucherBatchView {
  const found = accounting.ask({ name: "voucher-batches" }).find((each) => each.batch.id === batch.id);
  return batchView(found?.batch ?? batch, found?.used ?? 0, found?.open ?? 0);
}

const batchView = (
  { id, title, amount, count, endsAt, madeAt, by, imported, ended }: VoucherBatch,
  used: number,
  open: number,
): VoucherBatchView => ({
  id,
  title,
  count,
  used,
  open,
  madeAt,
  by,
  imported: imported === true,
  ended: ended === true,
  ...defined({ amount, endsAt }),
});
