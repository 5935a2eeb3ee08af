// Tries a coin acceptor with a real coin. The coin is credited and paid out like any other, so the till's book
// agrees with what the machine holds, also after a crash.
import type { UserId } from "#domain/ids.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import type { Clock } from "#runtime/clock.ts";
import { waitForDevice } from "./change.ts";
import type { CashPoint } from "./coin-acceptor.ts";

export interface CoinTrial {
  readonly inserted: Money;
  readonly returned: Money;
  /** The code of a voucher for the rest. Without one, the rest is credit of the person who tried. */
  readonly voucher?: string;
}

/** Time to walk from the console to the machine. */
const coinWaitMs = 60_000;

/** Opens the slot for `user` until a coin falls, and returns what was inserted. */
export async function takeTrialCoin(
  point: CashPoint,
  user: UserId,
  clock: Clock,
  signal: AbortSignal,
): Promise<Money> {
  let inserted = zero;
  const unfollow = point.followCoins((owner, amount) => {
    if (owner === user) inserted = money(inserted + amount);
  });
  const slot = point.visit({ user, onCoin: () => undefined, backAsked: () => undefined });
  await waitForDevice(clock, () => inserted > 0 || signal.aborted, coinWaitMs);
  slot.end();
  await waitForDevice(clock, () => point.isClosedFor(user));
  unfollow();
  return inserted;
}
