// Saves the progress of the first-run wizard in a file, so that the wizard resumes after a reload or restart.
// The wizard starts when the box gets its first administrator, and never after a backup is restored.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { LoginKeeper } from "#domain/people/erasure.ts";
import { replaceFile } from "#runtime/files.ts";
import { readDispensableFile, type Stored } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";

/**
 * The places at which the wizard can resume, in order. The console shows `network` as a part of `place`, and
 * `calibration` as a part of `printer`. Creating the administrator comes first and needs no saved progress.
 */
export const firstRunSteps = [
  "place",
  "network",
  "printer",
  "calibration",
  "terminal",
  "person",
  "prices",
  "payment",
  "patrons",
  "photocopy",
  "mail",
  "backup",
  "ready",
] as const;

const firstRunState = z.object({
  step: z.enum(firstRunSteps),
  /** The names of the printer and the user created in the wizard. */
  printer: z.string().exactOptional(),
  person: z.string().exactOptional(),
});
export type FirstRunState = Stored<typeof firstRunState>;

export interface FirstRun extends LoginKeeper {
  /** The current progress, or undefined if the wizard is finished or was never started. */
  state(): FirstRunState | undefined;
  begin(): Promise<void>;
  /** Records progress. Revisiting an earlier page never moves the saved step back. */
  reached(state: FirstRunState): Promise<void>;
  end(): Promise<void>;
}

/** Loads the first-run wizard's progress from the data directory. The saved step only ever moves forward. */
export async function openFirstRun(data: string, log?: Log): Promise<FirstRun> {
  const file = join(data, "first-run.json");
  let state = await readDispensableFile(file, firstRunState, log);
  const enqueue = createSerialQueue();
  /** Serialise the writes, because two browsers may be using the wizard. */
  const save = (next: FirstRunState | undefined): Promise<void> => {
    state = next;
    return enqueue(() => (next ? replaceFile(file, JSON.stringify(next)) : rm(file, { force: true })));
  };
  return {
    state: () => state,
    begin: () => save({ step: firstRunSteps[0] }),
    reached: async (next) => {
      if (state === undefined) return;
      const furthestStep =
        firstRunSteps.indexOf(next.step) > firstRunSteps.indexOf(state.step) ? next.step : state.step;
      await save({ ...state, ...next, step: furthestStep });
    },
    end: () => save(undefined),
    forgetLogins: async (isErased) => {
      if (state?.person === undefined || !isErased(state.person)) return;
      const { person: _erased, ...rest } = state;
      await save(rest);
    },
  };
}
