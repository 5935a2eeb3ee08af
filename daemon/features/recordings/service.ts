// What the handlers of recordings need in addition to `Core`.
import type { Core } from "#core.ts";
import type { Machine } from "./machine.ts";
import type { RecordingRequest } from "./record-at-voter.ts";
import type { recordMachine } from "./recorder.ts";

export interface RecordingsService {
  readonly recordMachine: (
    machine: Machine,
    asked: RecordingRequest,
    signal: AbortSignal,
  ) => ReturnType<typeof recordMachine>;
}

export type RecordingsContext = Core & RecordingsService;
