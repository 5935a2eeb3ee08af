// What the handlers of recordings need in addition to `Core`.
import type { Core } from "#core.ts";
import type { Machine } from "./machine.ts";
import type { recordMachine } from "./recorder.ts";

export interface RecordingsService {
  readonly recordMachine: (machine: Machine, signal: AbortSignal) => ReturnType<typeof recordMachine>;
}

export type RecordingsContext = Core & RecordingsService;
