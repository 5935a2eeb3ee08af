// Remembers which users have a page of this box open, and at which address: jobs from the same device are theirs ("bound"), whatever name
// it gives.
import type { UserId } from "../../domain/ids.ts";
import type { BrowserSession } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";

/** An open page asks for news every half minute; a phone puts it to sleep while its owner is in the app that prints. */
const forMs = 5 * 60_000;
/** Devices that look at their pages within these minutes; beyond it the longest quiet one is forgotten. */
const mostAddresses = 10_000;

interface PageVisit {
  readonly user: UserId;
  readonly session: string;
  readonly at: number;
}

export class SignedInPeople {
  readonly #clock: Pick<Clock, "monotonic">;
  /** The longest quiet address first: when each person was last seen there, and by which session. */
  readonly #at = new Map<string, Map<UserId, PageVisit>>();

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  seen(address: string, { user, id: session }: Pick<BrowserSession, "user" | "id">): void {
    const there = this.#at.get(address) ?? new Map<UserId, PageVisit>();
    there.set(user, { user, session, at: this.#clock.monotonic() });
    this.#at.delete(address);
    this.#at.set(address, there);
    const [oldest] = this.#at.keys();
    if (this.#at.size > mostAddresses && oldest !== undefined) this.#at.delete(oldest);
  }

  /** Signed out: the next print from there may be another user's. */
  left(address: string, user: UserId): void {
    this.#at.get(address)?.delete(user);
  }

  /** Only user at an address, with a session that may have ended since. undefined: none; or several, who share a device or an address. */
  at(address: string): Pick<PageVisit, "user" | "session"> | undefined {
    const since = this.#clock.monotonic() - forMs;
    const there = [...(this.#at.get(address) ?? [])].flatMap(([, seen]) => (seen.at > since ? [seen] : []));
    return there.length === 1 ? there[0] : undefined;
  }
}
