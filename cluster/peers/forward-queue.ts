// Lets only a few commands travel to another box at once.
//
// An import sends dozens together. Each would open a connection of its own, and a small box would still be busy with
// the handshakes when their timeouts end. It would then wrongly conclude that it is cut off.
import { AmbiguousOutcome, StoreUnavailable } from "../store.ts";

const maxUnderWay = 16;

export class ForwardQueue {
  #underWay = 0;
  readonly #waiting: PromiseWithResolvers<void>[] = [];

  /** Waits for a turn. If a command finds no voter, those that wait fail at once, and have not been sent. */
  async send<T>(forward: () => Promise<T>): Promise<T> {
    if (this.#underWay < maxUnderWay) this.#underWay++;
    else {
      const turn = Promise.withResolvers<void>();
      this.#waiting.push(turn);
      await turn.promise;
    }
    try {
      return await forward();
    } catch (error) {
      if (error instanceof StoreUnavailable || error instanceof AmbiguousOutcome)
        for (const { reject } of this.#waiting.splice(0)) reject(new StoreUnavailable(error.message));
      throw error;
    } finally {
      const next = this.#waiting.shift();
      if (next) next.resolve();
      else this.#underWay--;
    }
  }
}
