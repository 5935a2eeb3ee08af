// Remembers which signed-in browsers have lately proven again who uses them. Kept by this box alone: after a restart they prove it once more.
import type { BrowserSession } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";

/** A cashier with several large payments in a row is asked once. */
export const provenMs = 15 * 60_000;
/** More people than work at one box at once. */
const mostKnown = 1_000;

/** Times of the last proof of each browser session, in memory. */
export class RecentProofs {
  readonly #clock: Pick<Clock, "now">;
  readonly #at = new Map<string, number>();

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  prove({ id }: Pick<BrowserSession, "id">): void {
    this.#at.delete(id);
    this.#at.set(id, this.#clock.now());
    const [oldest] = this.#at.keys();
    if (this.#at.size > mostKnown && oldest !== undefined) this.#at.delete(oldest);
  }

  /** Signing in is a proof, too. */
  isRecent({ id, createdAt }: Pick<BrowserSession, "id" | "createdAt">): boolean {
    return Math.abs(this.#clock.now() - (this.#at.get(id) ?? createdAt)) < provenMs;
  }
}
