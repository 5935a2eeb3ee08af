// The dependencies that the copier API handlers need in addition to `Core`.

import type { Core } from "#core.ts";
import type { PageCounts } from "#printing/printers/hourly-counter-log.ts";
import type { TrialWatcher } from "#printing/printers/trial-watcher.ts";
import type { Copiers } from "./copiers.ts";
import type { Panels } from "./panel/panels.ts";

export interface CopiersService {
  readonly copiers: Pick<Copiers, "point" | "running" | "propose" | "panel" | "missed">;
  readonly panels: Pick<Panels, "server" | "problem" | "sync">;
  readonly pages?: Pick<PageCounts, "duringOwn" | "reportOwn">;
  readonly trialLog?: TrialWatcher;
}

export type CopiersContext = Core & CopiersService;
