// Creates batches of vouchers, from new codes or from a file.

import type { Core } from "#core.ts";
import type { Signed } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { CreditOrigin } from "#domain/money/credit-origin.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type Money, money } from "#domain/money/money.ts";
import { maxVouchersPerCommand, type VoucherBatch } from "#domain/money/voucher.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { endOfDay } from "#runtime/days.ts";
import { uuidv7 } from "#runtime/random.ts";
import { deriveVoucherCodes, voucherIndex } from "./code-derivation.ts";
import type { routes } from "./routes.ts";
import type { VoucherPlan } from "./voucher-import.ts";

interface NewCard {
  readonly code: string;
  readonly amount: Money;
  readonly endsAt?: number;
}

/**
 * Derives a voucher batch's value and expiry from its voucher cards. The batch has a value only if all its
 * cards have the same value. The batch expires when its last card does. A card that expires earlier keeps its
 * own expiry date.
 */
function extractBatchTerms(
  { cards }: VoucherPlan,
  zone: string,
): Pick<VoucherBatch, "amount" | "endsAt"> & { readonly cards: readonly NewCard[] } {
  const days = new Set(cards.map(({ ends }) => ends));
  const ends = new Map([...days].map((day) => [day, day === undefined ? undefined : endOfDay(day, zone)]));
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

/**
 * Adds a batch's voucher cards in several commands, because each card takes one database key and a
 * transaction is limited in size. Cards with their own expiry date are sent first. If such cards are refused,
 * it is then the first command that fails, and no partial batch is left behind.
 */
async function addBatch(
  { accounting, secrets, scope }: Core,
  by: Actor,
  batch: Omit<VoucherBatch, "count" | "madeAt" | keyof Signed | "ended">,
  newCards: readonly NewCard[],
): Promise<VoucherBatch | Refusal> {
  const sorted = newCards.toSorted((a, b) => Number(a.endsAt === undefined) - Number(b.endsAt === undefined));
  for (let i = 0; ; i += maxVouchersPerCommand) {
    const cards = sorted
      .slice(i, i + maxVouchersPerCommand)
      .map(({ code, ...card }) => ({ index: voucherIndex(secrets, code), ...card }));
    const outcome = await accounting.execute({
      name: "add-vouchers",
      by,
      batch: { ...batch, ...defined({ within: scope?.reach }) },
      cards,
    });
    if (isRefusal(outcome) || i + maxVouchersPerCommand >= sorted.length) return outcome;
  }
}

type BatchOptions = Call<(typeof routes)["POST /api/v1/vouchers"]>["body"];

const toCreditField = ({ zone }: Core, origin: CreditOrigin = "taken"): Pick<VoucherBatch, "credit"> =>
  origin === "taken" ? {} : { credit: origin === "offered" ? { origin, zone } : { origin } };

/** Creates a batch of vouchers of one value, and returns it with their codes. */
export async function createBatch(
  core: Core,
  { title, amount, count, endsAt, creditAs }: BatchOptions,
  by: Actor,
): Promise<{ batch: VoucherBatch; codes: string[] } | Refusal> {
  if (endsAt !== undefined && endsAt <= core.clock.now()) return badInput("endsAt", "past");
  const id = uuidv7(core.clock.now(), core.random);
  const codes = await deriveVoucherCodes(core.secrets, id, count);
  const made = await addBatch(
    core,
    by,
    { id, title, amount, ...defined({ endsAt }), ...toCreditField(core, creditAs) },
    codes.map((code) => ({ code, amount })),
  );
  return isRefusal(made) ? made : { batch: made, codes };
}

/** Adds the vouchers from an imported file as one batch. */
export function importBatch(
  core: Core,
  plan: VoucherPlan,
  { title, creditAs }: { readonly title: string; readonly creditAs?: CreditOrigin },
  by: Actor,
): Promise<VoucherBatch | Refusal> {
  const { cards, ...common } = extractBatchTerms(plan, core.zone);
  const id = uuidv7(core.clock.now(), core.random);
  return addBatch(
    core,
    by,
    { id, title, imported: true, ...common, ...toCreditField(core, creditAs) },
    cards,
  );
}

export const batchValueOf = ({ amount, count }: BatchOptions): Money => money(amount * count);

/** Says whether a file holds no usable voucher. A file that was imported before does not count as empty. */
export const hasNothingToImport = ({ cards, refused }: VoucherPlan): boolean =>
  cards.length === 0 && !refused.some(({ why }) => why === "known");
