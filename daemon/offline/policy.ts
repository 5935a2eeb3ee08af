// Policy for credit beyond the allowances while cut off: none, unless the settings say otherwise.
import type { Config } from "../../config/index.ts";
import { type Money, money, unit } from "../domain/money.ts";

export interface OfflinePolicy {
  /** Overdraft of each limited user in one outage, and of all together at this box. */
  readonly overdraftEach: Money;
  readonly overdraftAll: Money;
  /** Amount for which each unlimited user may print in one outage. */
  readonly unlimitedEach: Money;
  /** Time after which an unused allowance is given back. */
  readonly idleMs: number;
}

const hundredth = unit / 100;

/** Reads the policy from the settings `cutOff`, whose amounts are in hundredths. */
export const offlinePolicy = (cutOff: Config["cutOff"]): OfflinePolicy => ({
  overdraftEach: money(cutOff.overdraftEachHundredths * hundredth),
  overdraftAll: money(cutOff.overdraftAllHundredths * hundredth),
  unlimitedEach: money(cutOff.unlimitedEachHundredths * hundredth),
  idleMs: 30 * 60_000,
});
