// Converts the print room's settings and orders to the form that the API returns.

import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { UserId } from "../../domain/ids.ts";
import { isHeld } from "../../domain/jobs/job.ts";
import { countUnfinishedCopies } from "../../domain/jobs/job-rest.ts";
import {
  dueFor,
  estimateOrderPrice,
  isOpenOrder,
  noPrintRoom,
  type PrintRoomOrder,
} from "../../domain/jobs/print-room-order.ts";
import { toPurseField } from "../../domain/limits/purse.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import type { Language } from "../../words/index.ts";
import { refusalSentence } from "../../words/refusal-sentence.ts";
import { whereToPaySentence } from "../../words/release-steps.ts";
import type { MyOrderView, OrderView } from "./routes.ts";
import { encodeRuleEffect } from "../../domain/limits/rule-effect.ts";

export const toRoomView = ({ open, papers, bindings, version = 0 } = noPrintRoom) => ({
  open,
  version,
  papers: [...papers],
  bindings: [...bindings],
});

export const toMyOrderView = ({
  user: _user,
  attribution,
  pages: _pages,
  quotas: _quotas,
  charged,
  ...order
}: PrintRoomOrder): MyOrderView => ({
  ...order,
  ...toPurseField(attribution?.purse),
  ...(charged ? { part: { impressions: charged.use.pages, charged: dueFor(charged) } } : {}),
});

/** Lists a user's orders, each quoted one with what quotas would offer of it, and the purses that cannot pay it. */
export const listMyOrders = (core: Core, user: UserId, language: Language): MyOrderView[] =>
  core.accounting.query({ name: "orders", user }).map((order) => {
    const refusals = core.accounting
      .query({ name: "order-refusals", order: order.id })
      .map(({ purse, refusal, placesToPay }) => ({
        purse,
        ...toRefusalView(core, refusal, language),
        ...defined({ whereToPay: placesToPay && whereToPaySentence(language, placesToPay) }),
      }));
    return {
      ...toMyOrderView(order),
      ...defined({ offer: core.accounting.query({ name: "order-offer", order: order.id }) }),
      ...(refusals.length > 0 ? { refusals } : {}),
    };
  });

export const toRefusalView = ({ currency, zone }: Core, refusal: Refusal, language: Language) => ({
  code: refusal.refused,
  sentence: refusalSentence(language, refusal, currency, zone),
});

export function buildOrderView({ accounting }: Core, order: PrintRoomOrder): OrderView | undefined {
  const user = accounting.query({ name: "user", id: order.user });
  if (!user) return undefined;
  const job = isOpenOrder(order) ? accounting.query({ name: "job", id: order.job }) : undefined;
  const quote = job && accounting.query({ name: "quote", job: job.id });
  const validQuote = quote && !isRefusal(quote) ? quote : undefined;
  const queuePrinters =
    (job && isHeld(job) && accounting.query({ name: "queue", queue: job.queue })?.printers) || [];
  const room = accounting.query({ name: "print-room" }) ?? noPrintRoom;
  const request = job?.rest ? { ...order, copies: countUnfinishedCopies(job) } : order;
  const places = queuePrinters.flatMap((printer) => {
    const terms = accounting.query({ name: "quote", job: order.job, printer });
    return isRefusal(terms) ? [] : { printer, terms };
  });
  const resizedAt = places.flatMap(({ printer, terms }) =>
    terms.resized ? { printer, effect: encodeRuleEffect(terms) } : [],
  );
  return {
    ...toMyOrderView(order),
    ...(order.state === "accepted" && !job ? { stopped: true } : {}),
    login: user.login,
    name: user.name,
    ...defined({ colorEstimated: job?.document?.facts?.estimated }),
    ...(validQuote
      ? { estimate: estimateOrderPrice(validQuote, request, room), impressions: validQuote.impressions }
      : {}),
    printers: places.map(({ printer }) => printer),
    ...(resizedAt.length > 0 ? { resizedAt } : {}),
  };
}
