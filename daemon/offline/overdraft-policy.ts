// How much users may spend beyond the credit set aside for this box while it is cut off from the cluster.
// That is nothing, unless the settings allow it.
import type { Config } from "../../config/index.ts";
import { currencyUnit, type Money, money } from "../domain/money/money.ts";

export interface OfflinePolicy {
  /**
   * How much each user with limited credit can overspend while this box is cut off from the cluster, per
   * outage. `overdraftAll` caps the total for all of them.
   */
  readonly overdraftEach: Money;
  readonly overdraftAll: Money;
  /**
   * How much each user without a credit limit can spend on printing while this box is cut off from the
   * cluster, per outage.
   */
  readonly unlimitedEach: Money;
  /** Credit that was set aside for this box is given back after it has gone unused for this long. */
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
