// What the handlers of reports need besides the core.
import type { Cluster } from "../../boxes/cluster.ts";
import type { Core } from "../../core.ts";
import type { JobsService } from "../jobs/index.ts";
import type { BackgroundFiles } from "./background-files.ts";
import type { Overview } from "./overview.ts";

/** The members of `JobsService` are needed for the timeline, which shows waiting and printing jobs. */
export interface ReportsNeeds extends Pick<JobsService, "unreachableBox" | "deletions" | "printers"> {
  /** A report names the boxes whose rows may still be missing. */
  readonly cluster: Pick<Cluster, "view">;
}

export interface ReportsService extends ReportsNeeds {
  readonly backgroundFiles: BackgroundFiles;
  readonly overview: Overview;
}

export type ReportsContext = Core & ReportsService;
