// What a box needs to send a command that may lack credit or pages which are lent to boxes.
import type { AccountId, BoxId } from "#domain/ids.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Copy, Decide, Online } from "./cluster-interface.ts";
import type { LocalCredit, LocalHoldings } from "./local-credit.ts";
import type { Overlay } from "./overlay.ts";

export interface ReservingParts {
  readonly box: BoxId;
  readonly copy: Copy;
  readonly decide: Decide;
  readonly online: Online;
  readonly clock: Clock;
  readonly overlay: Overlay;
  readonly localCredit: LocalCredit;
  readonly own: () => LocalHoldings;
  /**
   * Gives back the credit of this account that is set aside for this box, and waits until the cluster has
   * booked that. Can throw the Fault store-unavailable.
   */
  readonly fetch: (account: AccountId) => Promise<void>;
}
