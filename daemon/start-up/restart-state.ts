// Supports restarting a box within its process: the restart request, and the state carried over to the next
// start.

import { defined } from "#domain/defined.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Ports } from "#settings/listen-addresses.ts";

/** The state carried across an in-process restart, so that the box keeps its addresses. */
export interface RestartState {
  /** The ports that were assigned where the settings asked for any free one. */
  readonly ports: Ports;
  /** The settings file that the box was running with. */
  readonly settings: string | undefined;
  /** A prepared backup that should replace the box's data. */
  readonly restore?: RestoreDecision;
  /** The damage for which a lone box's ledger should be rebuilt. */
  readonly ledgerDamage?: string;
}

interface RestartControl {
  /** Resolves once a restart is requested. */
  readonly asked: Promise<void>;
  readonly acts: {
    restart(): void;
    restore(decision: RestoreDecision): void;
    mendLedger(damage: string): void;
  };
  decided(): Pick<RestartState, "restore" | "ledgerDamage">;
}

/** The restart is delayed by this long so that the HTTP response goes out first. */
const restartDelayMs = 200;

/**
 * Creates the actions that restart the box, with or without restoring a backup. The restart is delayed
 * briefly, so that the response to the restart request can be sent first.
 */
export function createRestartControl(clock: Pick<Clock, "after">): RestartControl {
  const requested = Promise.withResolvers<void>();
  let pendingRestore: RestoreDecision | undefined;
  let ledgerDamage: string | undefined;
  const restart = (): void => void clock.after(restartDelayMs, requested.resolve);
  return {
    asked: requested.promise,
    acts: {
      restart,
      restore: (decision) => {
        pendingRestore = decision;
        restart();
      },
      mendLedger: (damage) => {
        ledgerDamage = damage;
        restart();
      },
    },
    decided: () => (pendingRestore ? { restore: pendingRestore } : defined({ ledgerDamage })),
  };
}

export interface RestoreDecision {
  /** The paths to put in place, relative to the data directory. */
  readonly places: readonly string[];
  /** True if the backup was made on another box. The documents held on this box then lose their owners. */
  readonly ofAnother: boolean;
  /**
   * Set if the restore was requested in the console. Such a restore counts as done only once the box has
   * started with the backup's data.
   */
  readonly asked?: RestoreRequest;
}

export interface RestoreRequest {
  /** Makes recording the restore idempotent. */
  readonly id: string;
  readonly by: Actor;
  /** Time of the backup, ms since 1970. */
  readonly madeAt?: number;
  readonly rowsLost: number;
  /** Set if an observer restores its own copy, to go on without its voters. */
  readonly isTakeover?: true;
}
