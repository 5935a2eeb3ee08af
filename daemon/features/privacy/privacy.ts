// Personal data for the API: how long it is kept, one person's own, and their erasure.
import type { Accounting } from "../../accounting.ts";
import type { Reading } from "../../books/index.ts";
import type { UserId } from "../../domain/ids.ts";
import type { Actor, Row } from "../../domain/ledger.ts";
import { isRefusal, type Refusal } from "../../domain/refusal.ts";
import { daysAfter } from "../../domain/retention.ts";
import type { User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { ScheduledTask } from "../../runtime/schedule.ts";
import type { Language } from "../../words/index.ts";
import type { Scan } from "../scans/index.ts";
import { erasePerson, keepErased, refundsOf } from "./erasing.ts";
import { personFile } from "./person-file.ts";

export interface PrivacyParts {
  readonly data: string;
  readonly box: string;
  readonly accounting: Pick<Accounting, "query">;
  readonly reading: Pick<Reading, "query">;
  readonly upkeep: Pick<ScheduledTask, "runNow">;
  readonly clock: Pick<Clock, "now">;
  /** Scans of a person on all boxes that answer. */
  readonly scansOf: (user: UserId) => Promise<readonly Scan[]>;
  readonly currency: string;
  readonly zone: string;
}

export class Privacy {
  readonly #parts: PrivacyParts;

  constructor(parts: PrivacyParts) {
    this.#parts = parts;
  }

  /** Rows of the ledger from which no name can be deleted. */
  clearRows(): Promise<{ readonly rows: number; readonly last?: number }> {
    return this.#parts.reading.query("clearRows");
  }

  /** Deletes now what is over, without waiting for the next time. */
  applySoon(): void {
    void this.#parts.upkeep.runNow();
  }

  /** End of the last backup that may hold a person who is erased now, ms since 1970. */
  backupsEnd(): number {
    const { accounting, clock } = this.#parts;
    return daysAfter(clock.now(), accounting.query({ name: "retention" }).backups);
  }

  /** `accounting`: as the caller may use it. */
  async erase(
    user: User,
    by: Actor,
    accounting: Pick<Accounting, "query" | "execute">,
  ): Promise<{ readonly backupsEnd: number } | Refusal> {
    const { box, data, clock } = this.#parts;
    const rows = await this.#rowsOf(user);
    const formerLogins = [
      ...new Set(rows.flatMap((row) => ("login" in row && row.login !== undefined ? [row.login] : []))),
    ];
    const erased = await erasePerson(accounting, { user, by, formerLogins, salt: box, now: clock.now() });
    if (isRefusal(erased)) return erased;
    // A backup may be restored before the upkeep has written it.
    await keepErased(data, accounting.query({ name: "erasures" }));
    this.applySoon();
    return { backupsEnd: this.backupsEnd() };
  }

  /** Everything that names the person, as an HTML page. */
  async fileOf(user: User, language: Language): Promise<string> {
    const { accounting, clock, currency, zone } = this.#parts;
    const { id } = user;
    const data = {
      user,
      cards: accounting.query({ name: "cards", user: id }),
      devices: accounting.query({ name: "queue-tokens", user: id }),
      browsers: accounting.query({ name: "sessions", user: id }),
      clouds: Object.values(accounting.query({ name: "clouds", user: id })),
      messages: accounting.query({ name: "messages", user: id }),
      waiting: accounting.query({ name: "jobs", user: id }),
      refunds: refundsOf(accounting, id),
      payments: accounting.query({ name: "payments", user: id }),
      scans: await this.#parts.scansOf(id),
      rows: await this.#rowsOf(user),
    };
    return personFile(data, { language, currency, zone, now: clock.now() });
  }

  #rowsOf({ id, login, logins = [] }: User): Promise<readonly Row[]> {
    return this.#parts.reading.query(
      "personRows",
      id as UserId,
      [login, ...logins].filter((each) => each !== ""),
    );
  }
}
