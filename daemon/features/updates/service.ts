// What the handlers of updates need in addition to `Core`.
import type { Core } from "#core.ts";
import type { DiskKey } from "./disk-key.ts";
import type { Rollouts } from "./rollouts.ts";
import type { Updates } from "./updates.ts";

export interface UpdatesService {
  readonly updates: Updates;
  /** Absent at a box that is in no cluster. */
  readonly rollouts?: Rollouts | undefined;
  readonly diskKey: DiskKey;
}

export type UpdatesContext = Core & UpdatesService;
