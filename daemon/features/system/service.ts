// The dependencies that the system feature's API handlers need in addition to `Core`.

import type { Cluster } from "../../boxes/cluster.ts";
import type { RaftProgress } from "../../boxes/engine.ts";
import type { Core } from "../../core.ts";
import type { BoxLog } from "../../runtime/box-log.ts";
import type { RecentResults } from "../../runtime/recent-results.ts";
import type { BackupService } from "../backup/index.ts";
import type { CopiersService } from "../copiers/index.ts";
import type { DirectoriesService } from "../directories/index.ts";
import type { JobsService } from "../jobs/index.ts";
import type { NetworkService } from "../network/index.ts";
import type { PaymentsService } from "../payments/index.ts";
import type { PeopleService } from "../people/index.ts";
import type { PrintersService } from "../printers/index.ts";
import type { ScansService } from "../scans/index.ts";
import type { SessionService } from "../sign-in/index.ts";
import type { TerminalsService } from "../terminals/index.ts";
import type { FirstRun } from "./first-run.ts";
import type { LocaleService } from "./locale.ts";
import type { TestResults } from "./services/test-results.ts";
import type { TaskView } from "./routes/inbox.ts";
import type { Setup } from "./setup-code.ts";
import type { BoxStatus } from "./status.ts";
import type { DiskKey } from "./updates/disk-key.ts";
import type { Updates } from "./updates/updates.ts";

export interface SystemService
  extends SessionService,
    Pick<NetworkService, "certificates" | "network">,
    Pick<PrintersService, "printers">,
    Pick<PeopleService, "cardClaims">,
    Pick<PaymentsService, "payments">,
    Pick<CopiersService, "copiers" | "panels">,
    Pick<TerminalsService, "terminals">,
    Pick<JobsService, "upload">,
    Pick<DirectoriesService, "sources">,
    ScansService,
    Pick<BackupService, "restores" | "nightlyBackups"> {
  readonly testResults: TestResults;
  readonly status: () => BoxStatus | Promise<BoxStatus>;
  /** The code with which the first administrator claims the box. */
  readonly setup: Pick<Setup, "isOpen" | "check" | "done" | "code">;
  readonly firstRun: FirstRun;
  /** Caches the tasks that are slow to compute on a large site. */
  readonly slowTasks: RecentResults<readonly TaskView[]>;
  readonly locale: LocaleService;
  /** The document of the first run's test print: three pages, one in colour. */
  readonly testDocument: () => AsyncIterable<Uint8Array>;
  readonly updates: Updates;
  readonly diskKey: DiskKey;
  /** The log files in the data directory. */
  readonly logFiles: Pick<BoxLog, "newestFirst" | "oldest"> & {
    readonly general: Pick<BoxLog, "newestFirst">;
  };
  /** Asks this box's etcd for its term and indexes. Undefined at a box that has none, or if it does not answer. */
  readonly raftProgress: () => Promise<RaftProgress | undefined>;
  /** Restarts the box a moment later, so that the response can still be sent. */
  readonly restart: () => void;
  readonly cluster: Cluster;
}

export type SystemContext = Core & SystemService;
