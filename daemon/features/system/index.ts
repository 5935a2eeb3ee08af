// The box itself: its status and findings, settings, log, updates, first administrator and first run.

import type { OpenLedger } from "../../books/ledger-reader.ts";
import type { Engine } from "../../boxes/engine.ts";
import type { StartupCore } from "../../core.ts";
import { findStateContradictions } from "../../maintenance.ts";
import { buildCalibrationPdf } from "../../printing/printers/calibration.ts";
import type { Printing } from "../../printing/start.ts";
import { watchLoop } from "../../runtime/loop-watch.ts";
import { processor } from "../../runtime/machine.ts";
import { releaseStartupMemory, shrinkWhenQuiet } from "../../runtime/memory.ts";
import { RecentResults } from "../../runtime/recent-results.ts";
import type { BackupService } from "../backup/index.ts";
import type { SignInService } from "../sign-in/index.ts";
import type { StartedTerminals } from "../terminals/index.ts";
import { openFirstRun } from "./first-run.ts";
import { watchIncidents } from "./incidents.ts";
import { createLocaleService } from "./locale.ts";
import type { SystemService } from "./service.ts";
import { openTestResults } from "./services/test-results.ts";
import { openSetup } from "./setup-code.ts";
import { createStatusReader, findDamagedKeys } from "./status.ts";
import { openDiskKey } from "./updates/disk-key.ts";
import { startUpdatePolling } from "./updates/server-updates.ts";
import { startTrialSelfTest } from "./updates/trial-self-test.ts";
import { openUpdates, type Updates } from "./updates/updates.ts";

export { handlers } from "./handlers.ts";
export { createProbes } from "./probes.ts";
export type { SystemService } from "./service.ts";
export { buildSetupNotice } from "./setup-notice.ts";

interface SystemNeeds
  extends Pick<
    SystemService,
    | "printers"
    | "cardClaims"
    | "payments"
    | "copiers"
    | "panels"
    | "upload"
    | "cluster"
    | "logFiles"
    | "restart"
    | "network"
    | "sources"
    | "scans"
  > {
  readonly signIn: SignInService;
  readonly backup: Pick<BackupService, "restores" | "nightlyBackups">;
  readonly terminals: StartedTerminals["terminals"];
  readonly printing: Printing;
  readonly ledger: OpenLedger;
  readonly engine: Engine;
  readonly moneyMoved: () => boolean;
  /** Tells whether the API's listeners are open, which is the last step of the start. */
  readonly isListening: () => boolean;
}

export async function start(core: StartupCore, needs: SystemNeeds): Promise<SystemService> {
  const { data, config, settings, accounting, shutdown } = core;
  const {
    signIn,
    backup,
    printing,
    ledger,
    engine,
    moneyMoved,
    isListening: _isListening,
    ...others
  } = needs;
  const updates = openUpdates({
    directory: config.updates.directory,
    trialMinutes: () => settings.wanted.updates.trialMinutes,
    architecture: processor,
  });
  const service: SystemService = {
    ...others,
    ...signIn,
    restores: backup.restores,
    nightlyBackups: backup.nightlyBackups,
    testResults: openTestResults(data),
    raftProgress: async () => engine.raftProgress?.().catch(() => undefined),
    updates,
    setup: await openSetup(core),
    firstRun: await openFirstRun(data),
    slowTasks: new RecentResults(),
    diskKey: openDiskKey({ data }),
    locale: createLocaleService({ ...core, restart: needs.restart, moneyMoved }),
    async *testDocument() {
      yield buildCalibrationPdf("Quoin");
    },
    status: watchStatus(core, needs, updates),
  };
  shutdown.add("incidents", watchIncidents({ ...core, ...service }).stop);
  const fromServer = startUpdatePolling({
    ...core,
    updates,
    address: () => settings.wanted.updates.server,
    // The boxes that take turns to install updates. Boxes that were removed from the cluster get no turn.
    boxes: () => accounting.query({ name: "boxes" }).filter(({ removed }) => !removed),
  });
  shutdown.add("updates", fromServer.stop);
  return service;
}

/** Starts monitoring the event loop and memory, and returns the function that gathers the status. */
function watchStatus(core: StartupCore, needs: SystemNeeds, updates: Updates): SystemService["status"] {
  const { box, version, startedAt, config, clock, log, shutdown } = core;
  const {
    printing,
    ledger,
    engine,
    terminals,
    signIn: { addresses },
  } = needs;
  const breaches = findStateContradictions(engine.replica, clock.now(), log);
  // Started after the slow steps of startup, so that those are not reported as stalls.
  const loop = watchLoop(clock, releaseStartupMemory);
  shutdown.add("loop", loop.stop);
  shutdown.add("memory", shrinkWhenQuiet(clock));
  return createStatusReader({
    ...ledger,
    store: engine,
    breaches,
    loop,
    spool: printing.spool,
    spoolMost: config.spool.maxBytes,
    damagedKeys: () => findDamagedKeys(core),
    unreadable: printing.unreadable,
    selfTest: startTrialSelfTest({ updates, selfTest: printing.selfTest, log: log.child("updates") }),
    monitor: printing.monitor,
    devices: () => terminals.conditions(),
    about: {
      box,
      get name() {
        return config.box.name;
      },
      version,
      startedAt,
    },
    clock: () => core.time.trust(),
    ready: () => needs.isListening(),
    addresses,
  });
}
