// What the handlers of reports need besides the core.
import type { JobsService } from "../jobs/index.ts";
import type { Cluster } from "../../boxes/boxes-service.ts";
import type { Core } from "../../core.ts";

export interface ReportsService extends JobsService {
  readonly cluster: Cluster;
}

export type ReportsContext = Core & ReportsService;
