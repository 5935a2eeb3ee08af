// Stops a box and starts it again within its process: the reason, and the state for the next start.
import type { Ports } from "./listen-addresses.ts";
import type { Clock } from "./runtime/clock.ts";
import type { Actor } from "./domain/ledger.ts";

/** State that the next start begins with, so that the box keeps its addresses. */
export interface RestartState {
  /** Ports that were chosen where any free one was asked for. */
  readonly ports: Ports;
  /** The box's own settings file, with which it ran. */
  readonly settings: string | undefined;
  /** A prepared backup that is to take the place of its data. */
  readonly restore?: Decision;
}

interface NextLife {
  /** Resolves once a restart is requested. */
  readonly asked: Promise<void>;
  readonly acts: { restart(): void; restore(decision: Decision): void };
  decided(): Pick<RestartState, "restore">;
}

/** The answer that says so goes out first. */
const answerMs = 200;

/** Creates the acts that restart the box, with or without a restore, a moment later so that the answer can leave first. */
export function nextLife(clock: Pick<Clock, "after">): NextLife {
  const asked = Promise.withResolvers<void>();
  let decided: Decision | undefined;
  const restart = (): void => void clock.after(answerMs, asked.resolve);
  return {
    asked: asked.promise,
    acts: {
      restart,
      restore: (decision) => {
        decided = decision;
        restart();
      },
    },
    decided: () => (decided === undefined ? {} : { restore: decided }),
  };
}

export interface Decision {
  /** Below the data directory: what is put in place. */
  readonly places: readonly string[];
  /** The backup is another box's: documents that wait here lose their owners. */
  readonly ofAnother: boolean;
  /** Request of the console: the box has to start with the backup before it counts. */
  readonly asked?: RestoreRequest;
}

export interface RestoreRequest {
  /** The same is recorded once. */
  readonly id: string;
  readonly by: Actor;
  /** Time of the backup, ms since 1970. */
  readonly madeAt?: number;
  readonly rowsLost: number;
}
