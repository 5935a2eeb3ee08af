// What the handlers of updates need in addition to `Core`.
import type { Core } from "../../core.ts";
import type { DiskKey } from "./disk-key.ts";
import type { Updates } from "./updates.ts";

export interface UpdatesService {
  readonly updates: Updates;
  readonly diskKey: DiskKey;
}

export type UpdatesContext = Core & UpdatesService;
