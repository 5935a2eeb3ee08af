// Remembers which browser sessions have recently re-authenticated. This is per box and in memory, so users
// re-authenticate after a restart.
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import type { Clock } from "#runtime/clock.ts";

/** How long a re-authentication is valid, so that a cashier taking several large payments is asked only once. */
export const reauthenticationValidMs = 15 * 60_000;
/** The most sessions remembered, more than re-authenticate at one box within that time. */
const maxSessions = 10_000;

/** The time of each browser session's last re-authentication. */
export class RecentProofs {
  readonly #clock: Pick<Clock, "now">;
  readonly #provenAt = new Map<string, number>();

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  prove({ id }: Pick<BrowserSession, "id">): void {
    this.#provenAt.delete(id);
    this.#provenAt.set(id, this.#clock.now());
    const [oldest] = this.#provenAt.keys();
    if (this.#provenAt.size > maxSessions && oldest !== undefined) this.#provenAt.delete(oldest);
  }

  /** Says whether the session re-authenticated recently. The original sign-in counts too. */
  isRecent({ id, createdAt }: Pick<BrowserSession, "id" | "createdAt">): boolean {
    return Math.abs(this.#clock.now() - (this.#provenAt.get(id) ?? createdAt)) < reauthenticationValidMs;
  }
}
