// Offers the same credit to several people at once: a selection, or all members of a group or department.
import type { Core } from "#core.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { type ActSize, creditSize } from "#http/approvals/request-size.ts";
import { type ActRequest, applyToEach } from "#http/bulk-actions.ts";
import { rehearse } from "#http/previews.ts";
import { type BulkResultView, maxActTargets } from "#http/schemas/bulk-actions.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { bookCredit, checkNewCredit, chooseGiftTerms, expiryOf } from "./credit-booking.ts";
import type { Gift, GiftCost, GiftOrder, GiftResult, GiftReversal } from "./routes/gifts.ts";

/** Lists each recipient once. A unit's members are those whom the operator may see. */
async function listRecipients({ accounting }: Core, { to }: Gift): Promise<readonly UserId[]> {
  if ("users" in to) return [...new Set(to.users)] as UserId[];
  return finishInTurns(accounting.query({ name: "member-ids", unit: to }));
}

/** Replaces a unit by its present members, so that a gift which is finished later goes to the people who were meant. */
export async function withListedRecipients(core: Core, order: GiftOrder): Promise<GiftOrder> {
  return { ...order, to: { users: [...(await listRecipients(core, order))] } };
}

const countRecipients = ({ accounting }: Core, { to }: Gift): number =>
  "users" in to ? new Set(to.users).size : accounting.query({ name: "member-count", unit: to });

export const measureGift = (core: Core, gift: Gift): ActSize =>
  creditSize(gift.amount, countRecipients(core, gift));

/**
 * The form asks at each keystroke, and a unit may have thousands of members. They are all open and within
 * reach. So are the people of a selection that is too long to be ticked by hand.
 */
const maxRehearsedMembers = 16;

/** Says what a gift will cost if all of it is spent, by rehearsing it. */
export async function priceGift(core: Core, gift: Gift, request: ActRequest): Promise<GiftCost | Refusal> {
  const all = await listRecipients(core, gift);
  const users = all.slice(0, "users" in gift.to ? maxActTargets : maxRehearsedMembers);
  const given = await offerGift(rehearse(core), { reason: "preview", ...gift, to: { users } }, request);
  if (isRefusal(given)) return given;
  const people = given.done.length === 0 ? 0 : all.length - given.failed.length;
  return { people, total: gift.amount * people, until: given.until };
}

/** Books one grant for each recipient. Their ids derive from the request's, so a repeat gives nothing twice. */
export async function offerGift(
  core: Core,
  { shown, ...order }: GiftOrder,
  request: ActRequest,
): Promise<GiftResult | Refusal> {
  const { amount, reason } = order;
  const terms = chooseGiftTerms(core, order.until);
  if (isRefusal(terms)) return terms;
  if (amount <= 0) return badInput("amount", "positive");
  const tooSmall = checkNewCredit(core, { id: request.id, amount });
  if (tooSmall) return tooSmall;
  const users = await listRecipients(core, order);
  if (users.length === 0) return badInput("to", "no-members");
  const isForAll = shown === undefined || shown === amount * users.length;
  const cost = isForAll ? undefined : await priceGift(core, order, request);
  if (isRefusal(cost)) return cost;
  if (cost && shown !== cost.total) return badInput("to", "cost-changed", { total: money(cost.total) });
  const result = await bookForRecipients(core, users, request, (id, user) =>
    bookCredit(core.accounting, terms, { by: request.by, id, user, amount, reason }),
  );
  return { ...result, total: money(amount * result.done.length), until: terms.until };
}

/** Takes an amount of free credit from those who have that much. It names no gift: `takeBackTopUps` undoes one. */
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
