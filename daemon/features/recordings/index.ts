// Recordings: what a printer, copier or scanner answers, in a file that names nobody and that a test can replay.
import type { StartupCore } from "#core.ts";
import { type RecorderParts, recordMachine, serveOtherBoxes } from "./recorder.ts";
import type { RecordingsService } from "./service.ts";

export { handlers } from "./handlers.ts";
export type { RecordingsService } from "./service.ts";

export function start(core: StartupCore, needs: Omit<RecorderParts, keyof StartupCore>): RecordingsService {
  const parts = { ...core, ...needs };
  serveOtherBoxes(parts);
  return { recordMachine: (machine, signal) => recordMachine(parts, machine, signal) };
}
