// Tries a coin acceptor with a real coin. The coin is credited and paid out like any other, so the till's book
// agrees with what the machine holds, also after a crash.
import type { UserId } from "../../../domain/ids.ts";
import { type Money, money, zero } from "../../../domain/money/money.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { CashPoint } from "./coin-acceptor.ts";

export interface CoinTrial {
  readonly inserted: Money;
  readonly returned: Money;
  /** The code of a voucher for the rest. Without one, the rest is credit of the person who tried. */
  readonly voucher?: string;
}

/** Time to walk from the console to the machine. */
const coinWaitMs = 60_000;
/** A coin that is not booked within this time stays credit. */
const bookingWaitMs = 15_000;
const pollMs = 100;

/** Opens the slot for `user` until a coin falls, then gives back as much of it as the hoppers can. */
export async function runCoinTrial(
  point: CashPoint,
  user: UserId,
  clock: Clock,
  signal: AbortSignal,
): Promise<CoinTrial> {
  const waitFor = async (isDone: () => boolean, withinMs: number): Promise<boolean> => {
    const deadline = clock.monotonic() + withinMs;
    while (!isDone() && clock.monotonic() < deadline) await clock.sleep(pollMs);
    return isDone();
  };
  let inserted = zero;
  const unfollow = point.followCoins((owner, amount) => {
    if (owner === user) inserted = money(inserted + amount);
  });
  const slot = point.visit({ user, onCoin: () => undefined, backAsked: () => undefined });
  await waitFor(() => inserted > 0 || signal.aborted, coinWaitMs);
  slot.end();
  const isBooked = await waitFor(() => point.isClosedFor(user) && !point.hasUnbooked(user), bookingWaitMs);
  unfollow();
  return { inserted, returned: isBooked ? await slot.giveBack(inserted) : zero };
}
