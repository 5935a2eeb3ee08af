// Creates batches of vouchers, from new codes or from a file.
import type { Core } from "../../core.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { uuidv7 } from "../../runtime/random.ts";
import { codesOf, voucherIndex } from "./codes.ts";
import { defined } from "../../domain/defined.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import { mostAddedAtOnce, type VoucherBatch } from "../../domain/voucher.ts";
import type { VoucherPlan } from "./voucher-import.ts";
import { beginningOf, dayAt } from "../../runtime/days.ts";
import { dayMs } from "../../domain/time-units.ts";

interface NewCard {
  readonly code: string;
  readonly amount: Money;
  readonly endsAt?: number;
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
  { accounting, secrets }: Core,
  by: Actor,
  batch: Omit<VoucherBatch, "count" | "madeAt" | "by" | "ended">,
  all: readonly NewCard[],
): Promise<VoucherBatch | Refusal> {
  const sorted = all.toSorted((a, b) => Number(a.endsAt === undefined) - Number(b.endsAt === undefined));
  for (let i = 0; ; i += mostAddedAtOnce) {
    const cards = sorted
      .slice(i, i + mostAddedAtOnce)
      .map(({ code, ...card }) => ({ index: voucherIndex(secrets, code), ...card }));
    const made = await accounting.execute({ name: "add-vouchers", by, batch, cards });
    if (isRefusal(made) || i + mostAddedAtOnce >= sorted.length) return made;
  }
}

interface BatchOptions {
  readonly title: string;
  readonly amount: Money;
  readonly count: number;
  readonly endsAt?: number;
}

/** Creates a batch of cards of one value, and returns it with their codes. */
export async function createBatch(
  deps: Core,
  { title, amount, count, endsAt }: BatchOptions,
  by: Actor,
): Promise<{ batch: VoucherBatch; codes: string[] } | Refusal> {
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
  return isRefusal(made) ? made : { batch: made, codes };
}

/** Adds the cards of a file as one batch. */
export function importBatch(
  deps: Core,
  plan: VoucherPlan,
  title: string,
  by: Actor,
): Promise<VoucherBatch | Refusal> {
  const { cards, ...common } = commonEnd(plan, deps.zone);
  const id = uuidv7(deps.clock.now(), deps.random);
  return addAll(deps, by, { id, title, imported: true, ...common }, cards);
}
