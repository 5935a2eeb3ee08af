// The parts of a simulated site that its boxes and its provider share.

import type { BoxId, JobId, UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { DecideAll, SimCluster } from "../boxes/cluster.ts";
import type { Step } from "../boxes/disk.ts";
import type { BoxLifetime, SimTime } from "../clock.ts";
import type { Chance } from "../random.ts";
import type { Auditor } from "./audit/auditor.ts";
import type { TerminalPlant } from "./bugs.ts";
import type { EventCounts } from "./events.ts";
import type { SimLedger } from "./ledger.ts";

export interface Document {
  readonly job: JobId;
  readonly user: UserId;
  readonly sides: number;
  readonly isColor: boolean;
  readonly isTwoSided: boolean;
}

/** What the services of a box share from its start until its crash. */
export interface RunTools {
  readonly box: BoxId;
  readonly life: BoxLifetime;
  readonly clock: Clock;
  readonly log: Log;
  readonly step: Step;
}

export interface World {
  readonly time: SimTime;
  /** Current time, in ms since 1970. */
  readonly now: number;
  readonly chance: Chance;
  readonly decide: DecideAll;
  readonly plant: TerminalPlant;
  readonly cluster: SimCluster;
  /** What people have sent, by the first part of its job. */
  readonly documents: ReadonlyMap<string, Document>;
  /** The codes of change vouchers that visitors have read on a screen. */
  readonly changeCodes: string[];
  readonly ledger: SimLedger;
  readonly events: EventCounts;
  readonly auditor: Auditor;
  /** No message is lost, no setting changes, and one person acts at a time. */
  readonly isQuiet: boolean;
  readonly hasTerminals: boolean;
  /** Lists the other boxes whose links are down. */
  listSilentBoxes(asking: BoxId): readonly BoxId[];
  /** Returns the browser session that is sent with an actor's commands. */
  sessionOf(actor: Actor): string | undefined;
}
