// The dependencies that the findings and the handlers of the diagnosis need in addition to `Core`.

import type { Core, StartupCore } from "#core.ts";
import type { OptionalTab } from "#domain/boxes/place-kind.ts";
import type { BackupService } from "#features/backup/index.ts";
import type { CopiersService } from "#features/copiers/index.ts";
import type { DirectoriesService } from "#features/directories/index.ts";
import type { ListsService } from "#features/lists/index.ts";
import type { NetworkService } from "#features/network/index.ts";
import type { PaymentsService } from "#features/payments/index.ts";
import type { PeopleService } from "#features/people/index.ts";
import type { PrintersService } from "#features/printers/index.ts";
import type { ScansService } from "#features/scans/index.ts";
import type { SessionService } from "#features/sign-in/index.ts";
import type { TerminalsService } from "#features/terminals/index.ts";
import type { UpdatesService } from "#features/updates/index.ts";
import type { Cluster } from "#membership/cluster.ts";
import type { RaftProgress } from "#membership/engine.ts";
import type { BoxLog } from "#runtime/logs/box-log.ts";
import type { RecentResults } from "#runtime/recent-results.ts";
import type { FindingFacts } from "./findings/finding.ts";
import type { OtherBoxes } from "./other-boxes.ts";
import type { FindingView } from "./routes/status.ts";
import type { ServiceEntry } from "./services/service-entry.ts";
import type { TestResults } from "./services/test-results.ts";
import type { BoxStatus } from "./status.ts";

/** Says of each optional tab of the console whether its records are in use. A tab without records has no entry. */
export type TabUses<Context> = { readonly [Tab in OptionalTab]?: (context: Context) => boolean };

export interface DiagnosisService
  extends SessionService,
    Pick<NetworkService, "certificates" | "network" | "demandsTls" | "isHttpsReachable" | "plainDevices">,
    Pick<PrintersService, "printers">,
    Pick<PeopleService, "cardClaims">,
    Pick<ListsService, "pins" | "findInterruptedImport">,
    Pick<PaymentsService, "payments">,
    Pick<CopiersService, "copiers" | "panels">,
    Pick<TerminalsService, "terminals">,
    UpdatesService,
    Pick<StartupCore, "guard">,
    Pick<DirectoriesService, "sources">,
    ScansService,
    Pick<BackupService, "restores" | "nightlyBackups"> {
  /** The card and the test of the library system, which the extra `library` supplies. */
  readonly libraryService?: ServiceEntry<Core>;
  readonly testResults: TestResults;
  readonly status: () => BoxStatus | Promise<BoxStatus>;
  /** The log files in the data directory. */
  readonly logFiles: Pick<BoxLog, "newestFirst" | "oldest"> & {
    readonly general: Pick<BoxLog, "newestFirst">;
  };
  /** Asks this box's etcd for its term and indexes. Undefined at a box that has none, or if it does not answer. */
  readonly raftProgress: () => Promise<RaftProgress | undefined>;
  readonly cluster: Cluster;
  readonly otherBoxes: OtherBoxes;
  readonly recentFindings: RecentResults<readonly FindingView[]>;
  readonly checkDataDirectory: () => Promise<readonly FindingFacts[]>;
  readonly extraTabs: TabUses<Core>;
}

export type DiagnosisContext = Core & DiagnosisService;
