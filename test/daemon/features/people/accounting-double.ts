// Test double for the commands and queries that sign-in uses, backed by maps instead of a store and an
// executor.
import type { Accounting } from "#accounting.ts";
import { type Lock, type TryCount, withFailedAttempt } from "#domain/access/sign-in-lockout.ts";
import type { UserId } from "#domain/ids.ts";
import { findPersonByName } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";

export class AccountingDouble {
  readonly users: User[] = [];
  readonly locks = new Map<string, Lock>();
  readonly #clock: Clock;
  /** Number of users that the box reports. */
  userCount = 1;
  away = false;
  /**
   * Logins that two users share, because a directory has given the same login to a second user. Such a login
   * is not enough to identify a user.
   */
  readonly namesakes = new Set<string>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(more: Partial<User> & { login: string }): User {
    const user: User = {
      id: `u-${more.login}` as UserId,
      realm: "local",
      name: more.login,
      limited: true,
      release: "default",
      cards: [],
      closed: false,
      ...more,
    };
    this.users.push(user);
    return user;
  }

  tries(subject: string): number {
    return this.locks.get(subject)?.tries.length ?? 0;
  }

  /** Closes the user, who can then no longer be found through a login, card or code. */
  close(user: User): void {
    this.users[this.users.indexOf(user)] = { ...user, closed: true };
  }

  get accounting(): Pick<Accounting, "execute" | "query"> {
    const propose = async (command: { name: string; subjects?: readonly TryCount[]; subject?: string }) => {
      await new Promise((resolve) => setImmediate(resolve));
      if (this.away) throw new Fault("store-unavailable", "away", { retry: "later" });
      for (const count of command.subjects ?? [])
        this.locks.set(
          count.subject,
          withFailedAttempt(this.locks.get(count.subject), count.limit, this.#clock.now(), count),
        );
      if (command.name === "forgive-tries") this.locks.delete(command.subject ?? "");
      return { done: true };
    };
    const open = (): User[] => this.users.filter((user) => !user.closed);
    const ask = (query: {
      name: string;
      id?: string;
      login?: string;
      typed?: string;
      indexes?: readonly string[];
      subject?: string;
    }) => {
      switch (query.name) {
        case "user":
          return this.users.find((user) => user.id === query.id);
        case "user-by-name":
          return findPersonByName(query.typed ?? "", "any", {
            byLogin: (login) =>
              this.namesakes.has(login) ? undefined : open().find((user) => user.login === login),
            byEmail: () => undefined,
          });
        case "user-by-login":
          return open().find((user) => user.login === query.login);
        case "user-by-card":
          return open().find((user) => user.cards.some((card) => query.indexes?.includes(card)));
        case "user-by-code":
          return open().find((user) => user.code !== undefined && query.indexes?.includes(user.code));
        case "card":
          return undefined;
        case "user-count":
          return this.userCount;
        case "lock":
          return this.locks.get(query.subject ?? "");
        default:
          throw new Error(`not played here: ${query.name}`);
      }
    };
    return { execute: propose, query: ask } as unknown as Pick<Accounting, "execute" | "query">;
  }
}
