// The parts of a simulated site that its boxes and its provider share.
import type { BoxId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { DecideAll, SimCluster } from "../boxes/cluster.ts";
import type { SimTime } from "../clock.ts";
import type { Chance } from "../random.ts";
import type { Auditor } from "./audit/auditor.ts";
import type { EventCounts } from "./events.ts";
import type { SimLedger } from "./ledger.ts";

export interface World {
  readonly time: SimTime;
  /** Current time, in ms since 1970. */
  readonly now: number;
  readonly chance: Chance;
  readonly decide: DecideAll;
  readonly cluster: SimCluster;
  readonly ledger: SimLedger;
  readonly events: EventCounts;
  readonly auditor: Auditor;
  /** No message is lost, no setting changes, and one person acts at a time. */
  readonly isQuiet: boolean;
  /** Lists the other boxes whose links are down. */
  listSilentBoxes(asking: BoxId): readonly BoxId[];
  /** Returns the browser session that is sent with an actor's commands. */
  sessionOf(actor: Actor): string | undefined;
}
