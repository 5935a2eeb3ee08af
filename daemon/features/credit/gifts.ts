// Offers the same credit to several people at once: a selection, or all members of a group or department.
import type { Core } from "../../core.ts";
import type { CommandId, UserId } from "../../domain/ids.ts";
import { money } from "../../domain/money/money.ts";
import { badInput, isRefusal, type Refusal } from "../../domain/refusal.ts";
import { type ActSize, creditSize } from "../../http/approvals/request-size.ts";
import { type ActRequest, applyToEach } from "../../http/bulk-actions.ts";
import type { BulkResultView } from "../../http/schemas/bulk-actions.ts";
import { finishInTurns } from "../../runtime/event-loop.ts";
import { bookCredit, chooseGiftTerms, expiryOf } from "./credit-booking.ts";
import type { Gift, GiftCost, GiftOrder, GiftResult, GiftReversal } from "./routes/gifts.ts";

/** Lists each recipient once. A unit's members are those whom the operator may see. */
async function listRecipients({ accounting }: Core, { to }: Gift): Promise<readonly UserId[]> {
  if ("users" in to) return [...new Set(to.users)] as UserId[];
  return finishInTurns(accounting.query({ name: "member-ids", unit: to }));
}

const countRecipients = ({ accounting }: Core, { to }: Gift): number =>
  "users" in to ? new Set(to.users).size : accounting.query({ name: "member-count", unit: to });

export const measureGift = (core: Core, gift: Gift): ActSize =>
  creditSize(gift.amount, countRecipients(core, gift));

/** Says what a gift will cost if all of it is spent. Refuses a gift that reaches nobody. */
export function priceGift(core: Core, gift: Gift): GiftCost | Refusal {
  const terms = chooseGiftTerms(core, gift.until);
  if (isRefusal(terms)) return terms;
  if (gift.amount <= 0) return badInput("amount", "positive");
  const people = countRecipients(core, gift);
  if (people === 0) return badInput("to", "no-members");
  return { people, total: gift.amount * people, until: terms.until };
}

/** Books one grant for each recipient. Their ids derive from the request's, so a repeat gives nothing twice. */
export async function offerGift(
  core: Core,
  { shown, reason, ...gift }: GiftOrder,
  request: ActRequest,
): Promise<GiftResult | Refusal> {
  const cost = priceGift(core, gift);
  if (isRefusal(cost)) return cost;
  const { total, until } = cost;
  if (shown !== undefined && shown !== total) return badInput("to", "cost-changed", { total });
  const terms = { origin: "offered", until, zone: core.zone } as const;
  const result = await bookForRecipients(core, await listRecipients(core, gift), request, (id, user) =>
    bookCredit(core.accounting, terms, { by: request.by, id, user, amount: gift.amount, reason }),
  );
  return { ...result, total: money(gift.amount * result.done.length), until };
}

/** Takes a gift back from those who still have all of it. Their own money is never touched. */
export function takeBackGift(
  core: Core,
  { users, amount, until, reason }: GiftReversal,
  request: ActRequest,
): Promise<BulkResultView | Refusal> {
  if (amount <= 0) return Promise.resolve(badInput("amount", "positive"));
  const grant = { amount, reason, ...expiryOf({ until, zone: core.zone }) };
  return bookForRecipients(core, users as UserId[], request, (id, user) =>
    core.accounting.execute({ name: "take-back-grant", by: request.by, id, user, ...grant }),
  );
}

function bookForRecipients(
  core: Core,
  users: readonly UserId[],
  { id, language }: ActRequest,
  book: (id: CommandId, user: UserId) => Promise<object>,
): Promise<BulkResultView> {
  const act = async (user: UserId): Promise<Refusal | undefined> => {
    const outcome = await book(`${id}.${user}` as CommandId, user);
    return isRefusal(outcome) ? outcome : undefined;
  };
  const nameOf = (user: UserId): string => core.accounting.query({ name: "user", id: user })?.name ?? user;
  return applyToEach(core, language, users, act, nameOf);
}
