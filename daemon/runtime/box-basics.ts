// What a box hands to most of its parts. Each part picks what it needs.
import type { Config } from "#config/index.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Clock } from "./clock.ts";
import type { Log } from "./logs/log.ts";
import type { Random } from "./random.ts";
import type { Shutdown } from "./shutdown.ts";

export interface BoxBasics {
  readonly box: BoxId;
  /** The data directory. */
  readonly data: string;
  readonly config: Config;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly shutdown: Shutdown;
}
