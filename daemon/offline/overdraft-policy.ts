// How much users may spend beyond the credit set aside for this box while it is cut off from the cluster.
// That is nothing, unless the settings allow it.
import type { Config } from "../../config/index.ts";
import { currencyUnit, type Money, money } from "../domain/money.ts";

export interface OfflinePolicy {
  /** Overdraft per limited user during one outage. `overdraftAll` caps the total at this box. */
  readonly overdraftEach: Money;
  readonly overdraftAll: Money;
  /** Amount for which each unlimited user may print in one outage. */
  readonly unlimitedEach: Money;
  /** Time after which an unused allowance is given back. */
  readonly idleMs: number;
}

const hundredth = currencyUnit / 100;

/** Builds the policy from the `cutOff` settings, whose amounts are in hundredths of the currency unit. */
export const offlinePolicy = (cutOff: Config["cutOff"]): OfflinePolicy => ({
  overdraftEach: money(cutOff.overdraftEachHundredths * hundredth),
  overdraftAll: money(cutOff.overdraftAllHundredths * hundredth),
  unlimitedEach: money(cutOff.unlimitedEachHundredths * hundredth),
  idleMs: 30 * 60_000,
});
