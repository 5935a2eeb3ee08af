// How the box is doing: its status, findings, metrics and log, and the tests of its services.

import type { OpenLedger } from "#books/ledger-reader.ts";
import type { StartupCore } from "#core.ts";
import { withOwnName } from "#domain/boxes/box-names.ts";
import type { BackupService } from "#features/backup/index.ts";
import type { SignInService } from "#features/sign-in/index.ts";
import type { StartedTerminals } from "#features/terminals/index.ts";
import { startTrialSelfTest } from "#features/updates/index.ts";
import type { Engine } from "#membership/engine.ts";
import type { Printing } from "#printing/start.ts";
import { watchLoop } from "#runtime/loop-watch.ts";
import { releaseStartupMemory, shrinkWhenQuiet } from "#runtime/memory.ts";
import { RecentResults } from "#runtime/recent-results.ts";
import { findStateContradictions } from "#upkeep/maintenance.ts";
import { checkBox } from "./checks.ts";
import { checkDataDirectory } from "./findings/data-directory.ts";
import { checkMirrors } from "./findings/mirrors.ts";
import { watchIncidents } from "./incidents.ts";
import { connectOtherBoxes } from "./other-boxes.ts";
import { readOutageMailState } from "./outage-mail.ts";
import type { DiagnosisContext, DiagnosisService } from "./service.ts";
import { openTestResults } from "./services/test-results.ts";
import { createStatusReader, findDamagedKeys } from "./status.ts";
import { gatherForOtherBox } from "./support-bundle.ts";

export { explainFinding } from "./explanation.ts";
export { isLargeSite, largeSiteCacheMs, listFindings, listHeadlineFindings } from "./findings.ts";
export { isGrave } from "./gravity.ts";
export { handlers } from "./handlers.ts";
export { createProbes } from "./probes.ts";
export type { DiagnosisService } from "./service.ts";
export {
  fail,
  pass,
  type ServiceEntry,
  type ServiceFact,
  type TestOutcome,
  type TrialCard,
} from "./services/service-entry.ts";

interface DiagnosisNeeds
  extends Pick<
    DiagnosisService,
    | "printers"
    | "cardClaims"
    | "pins"
    | "findInterruptedImport"
    | "payments"
    | "copiers"
    | "panels"
    | "updates"
    | "cluster"
    | "logFiles"
    | "diskKey"
    | "network"
    | "demandsTls"
    | "isHttpsReachable"
    | "plainDevices"
    | "sources"
    | "scans"
    | "libraryService"
    | "extraTabs"
  > {
  readonly signIn: SignInService;
  readonly backup: Pick<BackupService, "restores" | "nightlyBackups">;
  readonly terminals: StartedTerminals["terminals"];
  readonly printing: Printing;
  readonly ledger: OpenLedger;
  readonly engine: Engine;
  /** Tells whether the API's listeners are open, which is the last step of the start. */
  readonly isListening: () => boolean;
}

export function start(core: StartupCore, needs: DiagnosisNeeds): DiagnosisService {
  const { data, shutdown } = core;
  const { signIn, backup, printing, ledger, engine, isListening: _isListening, ...others } = needs;
  const service: DiagnosisService = {
    ...others,
    ...signIn,
    restores: backup.restores,
    nightlyBackups: backup.nightlyBackups,
    guard: core.guard,
    testResults: openTestResults(data, core.log),
    raftProgress: async () => engine.raftProgress?.().catch(() => undefined),
    status: watchStatus(core, needs),
    recentFindings: new RecentResults(),
    checkDataDirectory: async () => [
      ...(await checkDataDirectory(data, core.config.spool.keepFreeBytes)),
      ...(await checkMirrors(
        data,
        core.clock.now(),
        (engine.lacksMirror || ledger.mirror?.lacksRoom) ?? false,
      )),
    ],
    otherBoxes: connectOtherBoxes(engine.clustered, {
      report: async (language) => ({
        findings: await checkBox(context(), language),
        outageMail: await readOutageMailState(context()),
      }),
      diagnostics: () => gatherForOtherBox(context()),
    }),
  };
  const context = (): DiagnosisContext => ({ ...core, ...service });
  shutdown.add("incidents", watchIncidents(context()).stop);
  return service;
}

/** Starts monitoring the event loop and memory, and returns the function that gathers the status. */
function watchStatus(core: StartupCore, needs: DiagnosisNeeds): DiagnosisService["status"] {
  const { box, version, startedAt, config, clock, log, shutdown } = core;
  const {
    printing,
    ledger,
    engine,
    terminals,
    updates,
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
    maxSpoolBytes: config.spool.maxBytes,
    damagedKeys: () => findDamagedKeys(core),
    unreadable: printing.unreadable,
    selfTest: startTrialSelfTest({ updates, selfTest: printing.selfTest, log: log.child("updates") }),
    monitor: printing.monitor,
    devices: () => terminals.conditions(),
    about: {
      box,
      get name() {
        return withOwnName({ id: box, name: config.box.name, role: core.role }).name;
      },
      version,
      startedAt,
    },
    clock: () => core.time.trust(),
    ready: () => needs.isListening(),
    addresses,
  });
}
