// Recordings: what a printer, copier or scanner answers, in a file that names nobody and that a test can replay.

import type { StartupCore } from "#core.ts";
import { type RecorderParts, recordMachine, serveOtherBoxes } from "./recorder.ts";
import type { RecordingsService } from "./service.ts";
import { TrialLog } from "./trial-log.ts";

export { handlers } from "./handlers.ts";
export type { RecordingsService } from "./service.ts";

export function openTrialLog(core: StartupCore): TrialLog {
  const trialLog = new TrialLog(core);
  core.shutdown.add("trials of devices", () => trialLog.close());
  return trialLog;
}

export function start(core: StartupCore, needs: Omit<RecorderParts, keyof StartupCore>): RecordingsService {
  const parts = { ...core, ...needs };
  serveOtherBoxes(parts);
  return { recordMachine: (machine, signal) => recordMachine(parts, machine, signal) };
}
