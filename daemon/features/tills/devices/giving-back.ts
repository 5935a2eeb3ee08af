// Gives coins back: the credit goes first, then the hoppers turn, and what they did not give becomes credit again. A hopper counts its coins
// for life, so a box that was killed while they turned knows how many came out.
import type { Hopper } from "../../../../devices/index.ts";
import type { Accounting } from "../../../accounting.ts";
import type { CommandId, TillName } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { type Money, money, unit, zero } from "../../../domain/money.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { CashMovement, HopperOrder } from "./cash-record.ts";

export interface GivingBack {
  readonly accounting: Pick<Accounting, "execute">;
  readonly till: TillName;
  readonly title: string;
  readonly by: Actor;
  /** Id of the device's file. */
  readonly file: string;
  readonly hoppers: readonly Hopper[];
}

/** Coins that one order may name. */
const mostCoins = 50;

/** The largest coins first. A hopper that does not answer is left out. */
export async function ordersFor(hoppers: readonly Hopper[], cents: number): Promise<readonly HopperOrder[]> {
  const orders: HopperOrder[] = [];
  let rest = cents;
  for (const hopper of hoppers.toSorted((a, b) => b.cents - a.cents)) {
    const coins = Math.min(mostCoins, Math.floor(rest / hopper.cents));
    const before = coins > 0 ? await hopper.countDispensed().catch(() => undefined) : undefined;
    if (before === undefined) continue;
    orders.push({ hopper: hopper.name, cents: hopper.cents, coins, before });
    rest -= coins * hopper.cents;
  }
  return orders;
}

/** Gives coins back, and answers how much. `turns`: the user is there. Otherwise it is only counted what came out before. */
export async function giveCoins(
  { accounting, till, title, by, file, hoppers }: GivingBack,
  { n, user, amount, orders }: Extract<CashMovement, { kind: "back" }>,
  turns: boolean,
): Promise<Money> {
  const id = `coin.${file}.${n}` as CommandId;
  const taken = await accounting.execute({ name: "pay-out-cash", by, id, till, user, amount, reason: title });
  if (isRefusal(taken)) return zero;
  let given = 0;
  for (const { hopper: name, cents, coins, before } of orders) {
    const hopper = hoppers.find((each) => each.name === name);
    if (!hopper) throw new Error(`${name} is not there`);
    if (turns) await hopper.give(coins);
    given += Math.min(coins, Math.max(0, (await hopper.countDispensed()) - before)) * cents;
  }
  const rest = money(amount - (given * unit) / 100);
  if (rest > 0) {
    const back = await accounting.execute({
      name: "top-up",
      by,
      id: `${id}.rest` as CommandId,
      user,
      amount: rest,
      reason: title,
      till: { name: till, form: "cash" },
    });
    if (isRefusal(back)) throw new Error(`coins that did not come out cannot be credited: ${back.refused}`);
  }
  return money(amount - rest);
}
