// Tracks which users have one of this box's web pages open and from which address. Jobs from that address are
// attributed to them (strength "bound"), whatever user name the job gives.
import type { UserId } from "../../domain/ids.ts";
import type { BrowserSession } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";

/**
 * How long a page counts as open. It polls every 30 seconds, but phones suspend it while the user is in the
 * app that prints.
 */
const presenceMs = 5 * 60_000;
/** The size limit. Beyond it, the least recently seen address is dropped. */
const maxAddresses = 10_000;

interface PageActivity {
  readonly user: UserId;
  readonly session: string;
  readonly at: number;
}

export class SignedInPeople {
  readonly #clock: Pick<Clock, "monotonic">;
  /** Maps each address, least recently seen first, to its users' last activity and session. */
  readonly #byAddress = new Map<string, Map<UserId, PageActivity>>();

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  seen(address: string, { user, id: session }: Pick<BrowserSession, "user" | "id">): void {
    const users = this.#byAddress.get(address) ?? new Map<UserId, PageActivity>();
    users.set(user, { user, session, at: this.#clock.monotonic() });
    this.#byAddress.delete(address);
    this.#byAddress.set(address, users);
    const [oldest] = this.#byAddress.keys();
    if (this.#byAddress.size > maxAddresses && oldest !== undefined) this.#byAddress.delete(oldest);
  }

  /** Forgets a user who signed out, since the next job from that address may be someone else's. */
  left(address: string, user: UserId): void {
    this.#byAddress.get(address)?.delete(user);
  }

  /**
   * Returns the only user at an address, with a session that may have ended since. Undefined if there are
   * none or several.
   */
  at(address: string): Pick<PageActivity, "user" | "session"> | undefined {
    const since = this.#clock.monotonic() - presenceMs;
    const users = [...(this.#byAddress.get(address) ?? [])].flatMap(([, activity]) =>
      activity.at > since ? [activity] : [],
    );
    return users.length === 1 ? users[0] : undefined;
  }
}
