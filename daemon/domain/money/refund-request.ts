// A user's request for a refund, and its decision.
import type { Signed } from "../access/actor.ts";
import type { UserId } from "../ids.ts";
import type { Money } from "./money.ts";

/**
 * A user's request for a refund of a print. There is at most one per charge, since a charge is refunded only
 * once.
 */
export interface RefundRequest {
  readonly reservation: string;
  readonly job: string;
  readonly user: UserId;
  /** Number of pages to refund, out of `printed`. */
  readonly pages: number;
  readonly printed: number;
  /** The price of the pages to refund. */
  readonly amount: Money;
  readonly reason: string;
  readonly at: number;
  readonly decision?: Signed & {
    readonly amount: Money;
    readonly pages?: number;
    /**
     * Marks an approved request whose pages cost nothing. Without it, an amount of 0 means that the request
     * was refused.
     */
    readonly granted?: true;
    readonly reason: string;
    readonly at: number;
  };
}
