// The box itself: its status and findings, settings, log, updates, first administrator and first run.
import type { SystemService } from "./service.ts";
import type { SignInService } from "../sign-in/index.ts";
import type { BackupService } from "../backup/index.ts";
import type { StartedTerminals } from "../terminals/index.ts";
import type { Printing } from "../../printing/start.ts";
import type { OpenLedger } from "../../books/ledger-reader.ts";
import type { StartupCore } from "../../core.ts";
import { openUpdates, type Updates } from "./updates/updates.ts";
import { processor } from "../../runtime/machine.ts";
import { openSetup } from "./setup.ts";
import { openFirstRun } from "./first-run.ts";
import { openDiskKey } from "./updates/disk-key.ts";
import { localeOf } from "./locale.ts";
import { testDocument } from "../../printing/printers/calibration.ts";
import { watchIncidents } from "./incidents.ts";
import { followServer } from "./updates/server-updates.ts";
import { contradictions } from "../../maintenance.ts";
import { watchLoop } from "../../runtime/loop-watch.ts";
import { giveBackMemory, shrinkWhenQuiet } from "../../runtime/memory.ts";
import { damagedKeys, statusOf } from "./status.ts";
import { selfTestOnTrial } from "./updates/trial-self-test.ts";
import type { Engine } from "../../boxes/engine.ts";

export { handlers } from "./handlers.ts";
export type { SystemService } from "./service.ts";
export { setupNotice } from "./setup-notice.ts";
export { probes } from "./probes.ts";

interface SystemNeeds
  extends Pick<
    SystemService,
    "printers" | "cardClaims" | "payments" | "copiers" | "upload" | "cluster" | "kept" | "restart"
  > {
  readonly signIn: SignInService;
  readonly backup: Pick<BackupService, "restores">;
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
    updates,
    setup: await openSetup(core),
    firstRun: await openFirstRun(data),
    diskKey: openDiskKey({ data }),
    place: localeOf({ ...core, restart: needs.restart, moneyMoved }),
    async *testDocument() {
      yield testDocument("Quoin");
    },
    status: watchStatus(core, needs, updates),
  };
  shutdown.add("incidents", watchIncidents({ ...core, ...service }).stop);
  const fromServer = followServer({
    ...core,
    updates,
    address: () => settings.wanted.updates.server,
    // A removed box has no turn to update.
    boxes: () => accounting.query({ name: "boxes" }).filter(({ removed }) => !removed),
  });
  shutdown.add("updates", fromServer.stop);
  return service;
}

/** Starts the watches of the event loop and of memory, and returns the function that gathers the status. */
function watchStatus(core: StartupCore, needs: SystemNeeds, updates: Updates): SystemService["status"] {
  const { box, version, startedAt, config, clock, log, shutdown } = core;
  const {
    printing,
    ledger,
    engine,
    terminals,
    signIn: { addresses },
  } = needs;
  const breaches = contradictions(engine.replica, log);
  // Started after the slow steps of the start, which are no stalls of a running box.
  const loop = watchLoop(clock, giveBackMemory);
  shutdown.add("loop", loop.stop);
  shutdown.add("memory", shrinkWhenQuiet(clock));
  return statusOf({
    ...ledger,
    store: engine,
    breaches,
    loop,
    spool: printing.spool,
    spoolMost: config.spool.maxBytes,
    damagedKeys: () => damagedKeys(core),
    unreadable: printing.unreadable,
    selfTest: selfTestOnTrial({ updates, selfTest: printing.selfTest, log: log.child("updates") }),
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
