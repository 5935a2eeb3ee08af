// Groups the commits of arriving jobs into batches, and holds back their inspection during a burst.
import type { Clock } from "#runtime/clock.ts";

/**
 * Jobs that arrive within this time are committed to the state together. Each commit costs two disk flushes,
 * which later jobs would have to wait for. Until the commit, `Intake` answers clients' queries about these
 * jobs.
 */
const batchWindowMs = 50;
/**
 * During a burst of more than `burstThreshold` jobs per interval (as when a school bell rings), answering
 * clients comes first: commits are delayed by up to `maxBatchDelayMs`.
 */
const burstThreshold = 8;
const maxBatchDelayMs = 500;

export class CommitBatches {
  readonly #clock: Clock;
  #batch: Promise<void> | undefined;
  /** Number of jobs accepted since the box started. */
  #acceptedCount = 0;
  /** That number when the current batch last looked for a burst. */
  #countAtLastCheck = 0;
  #wasBurst = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Counts an accepted job. Many in a short time make the current batch last longer. */
  countJob(): void {
    this.#acceptedCount++;
  }

  /** Waits for the end of the current batch. All concurrent callers share one wait. */
  wait(): Promise<void> {
    this.#batch ??= this.#collectBatch().finally(() => {
      this.#batch = undefined;
    });
    return this.#batch;
  }

  /**
   * During a burst, waits for the end of the current batch. Inspection calls this before each document, so it
   * slows down while clients wait for their answers, but never stops.
   */
  async yieldToBurst(): Promise<void> {
    if (this.#wasBurst || this.#acceptedCount - this.#countAtLastCheck > burstThreshold) await this.#batch;
  }

  async #collectBatch(): Promise<void> {
    const clock = this.#clock;
    const deadline = clock.monotonic() + maxBatchDelayMs;
    do {
      this.#countAtLastCheck = this.#acceptedCount;
      await clock.sleep(batchWindowMs);
      this.#wasBurst = this.#acceptedCount - this.#countAtLastCheck > burstThreshold;
    } while (this.#wasBurst && clock.monotonic() < deadline);
  }
}
