// Parts of `daemon/offline/`, and the status that they report.
import type { BoxId, JobId, UserId } from "../domain/ids.ts";
import type { Money } from "../domain/money.ts";
import type { Halt } from "../domain/cut-off.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Log } from "../runtime/log.ts";
import type { JournalFact } from "../state/journal.ts";
import type { PendingPayments } from "./pending-payments.ts";
import type { Copy, Decide, Online } from "./copy.ts";
import type { Holdings } from "./holdings.ts";
import type { Journal } from "./journal.ts";
import type { Quarantine } from "./journal-records.ts";
import type { OfflinePolicy } from "./policy.ts";
import type { ReceiptNumbers } from "./receipt-numbers.ts";

export interface OfflineParts {
  readonly box: BoxId;
  readonly online: Online;
  readonly copy: Copy;
  readonly journal: Journal<JournalFact, Holdings>;
  readonly asked: PendingPayments;
  readonly receipts: ReceiptNumbers;
  readonly decide: Decide;
  readonly policy: OfflinePolicy;
  readonly clock: Clock;
  readonly log: Log;
  /** Its document is not here any more, or given to another box until that attempt is resolved. Absent: none ever is. */
  readonly isAway?: (job: JobId) => boolean;
  /** Price of a user's waiting jobs here. */
  readonly wanted?: (user: UserId) => Money;
  /** Says whether another box could spend a user's credit. */
  readonly needed?: () => boolean;
}

export interface OfflineStatus {
  readonly cutOff: boolean;
  /** ms since 1970. */
  readonly since?: number;
  /** Entries that wait to be booked. */
  readonly undrained: number;
  readonly quarantine?: Quarantine;
  /** `allowed`: what this box may do alone. */
  readonly works: "everything" | "allowed" | "nothing";
}

/** The reason why a box halts, by its journal's quarantine; undefined: there is none. */
export const haltOf = ({ quarantine }: Pick<OfflineStatus, "quarantine">): Halt | undefined =>
  quarantine && (quarantine.why === "damaged" ? "damaged" : "copy");
