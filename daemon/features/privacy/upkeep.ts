// Deletes personal data whose time is over, at each box: from its ledger, its memory, its log and its files. One box does it for the shared state.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { BoxAccounting } from "../../accounting.ts";
import { type Books, dueWords, ErasedPeople } from "../../books/index.ts";
import type { Erasure } from "../../domain/erasure.ts";
import type { BoxId, UserId } from "../../domain/ids.ts";
import { daysAgo, daysAfter } from "../../domain/retention.ts";
import type { Clock } from "../../runtime/clock.ts";
import { isFault } from "../../runtime/faults.ts";
import { replaceFile } from "../../runtime/files.ts";
import type { LogFiles } from "../../runtime/log-files.ts";
import { writtenLine } from "../../runtime/log-line.ts";
import type { Log } from "../../runtime/log.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import type { Shutdown } from "../../runtime/shutdown.ts";
import { expireBackups, keepErasedBeside } from "./backup-files.ts";
import { forgetInImports } from "./erased-files.ts";
import { keepErased } from "./erasing.ts";
import { removeLeavers } from "./leavers.ts";
import { deleteLeftovers } from "./leftovers.ts";

export interface PrivacyUpkeepParts {
  readonly data: string;
  readonly box: BoxId;
  readonly accounting: Pick<
    BoxAccounting,
    "query" | "amend" | "forgetTitles" | "follow" | "execute" | "outbox" | "trim"
  >;
  readonly books: Pick<Books, "rows" | "file" | "statement">;
  readonly kept: Pick<LogFiles, "forget">;
  /** Answers false where the clock was set wrong: by a year too much, everything would be over. */
  readonly isClockRight: () => boolean;
  /** This box deletes from the state that all share: one at a time does. */
  readonly mayTrim: () => boolean;
  /** Forgets the journal of outages that were over before this time, ms since 1970. */
  readonly forgetJournal: (before: number) => Promise<void>;
  /** Erases again whom a restored backup brought back, where it was not possible before. */
  readonly repeatErasures: () => Promise<void>;
  /** Forgets the directory passwords of erased people. */
  readonly forgetPasswords: (isErased: (user: UserId) => boolean) => void;
  /** Rewrites the files of the state, in which deleted records leave traces. */
  readonly rewriteState: () => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

/** A title goes within a quarter of a day after its time. */
const everyMs = 6 * 60 * 60_000;
/** People who wait at a box that starts come first. */
const firstAfterMs = 5 * 60_000;
/** Deleted records leave traces in the files of the state. Rewriting them holds up commands for a second for each 100 000 records. */
const rewriteEveryMs = 7 * 24 * 60 * 60_000;
/** Answers of commands may name an erased person, and are kept for a day. */
const answersKeptMs = 2 * 24 * 60 * 60_000;
/** A reader of the ledger keeps its former text for moments. */
const againMs = 60_000;
/** Rows read before others get their turn: some 5 ms. */
const slice = 1_000;

/** Starts the task that deletes personal data: soon after the start, regularly, and at once after an erasure. */
export function keepPrivacy(parts: PrivacyUpkeepParts & { readonly shutdown: Shutdown }): ScheduledTask {
  const { clock, log, shutdown } = parts;
  const upkeep = new PrivacyUpkeep(parts);
  const task = every(everyMs, "delete personal data", () => upkeep.run(), { clock, log });
  const stopFirst = clock.after(firstAfterMs, () => void task.runNow());
  // Each box deletes its own copies at once, whichever of them erases a person.
  const lastErasure = (): number =>
    Math.max(0, ...parts.accounting.query({ name: "erasures" }).map(({ at }) => at));
  let known = lastErasure();
  const unfollow = parts.accounting.follow(({ kind }) => {
    const last = kind === "rows" ? lastErasure() : known;
    if (last > known) void task.runNow();
    known = last;
  });
  shutdown.add("privacy", () => {
    unfollow();
    stopFirst();
    return task.stop();
  });
  return task;
}

/** Deletes the personal data that is due at this box, each time it is run. */
export class PrivacyUpkeep {
  readonly #parts: PrivacyUpkeepParts;

  constructor(parts: PrivacyUpkeepParts) {
    this.#parts = parts;
  }

  async run(): Promise<void> {
    const { data, accounting, log, clock } = this.#parts;
    const now = clock.now();
    if (!this.#parts.isClockRight()) return log.warn("no personal data is deleted: the clock is wrong");
    await this.#parts.repeatErasures();
    const retention = accounting.query({ name: "retention" });
    const erasures = accounting.query({ name: "erasures" });
    const erased = new ErasedPeople(erasures);
    // First the list: a backup may be restored before the rest is done.
    await keepErased(data, erasures);
    await keepErasedBeside(data, erasures);
    const isErased = (id: UserId): boolean => {
      const user = accounting.query({ name: "user", id });
      return user?.erasedAt !== undefined && user.closed;
    };
    await forgetInImports(data, isErased);
    this.#parts.forgetPasswords(isErased);
    const rows = await this.#deleteWords({ retention, erased, now });
    accounting.forgetTitles(
      ({ job, endedAt }) => endedAt < daysAgo(now, retention.titles) || erased.has(job.sender.user, endedAt),
    );
    await this.#parts.kept.forget(
      (raw) => {
        const line = writtenLine(raw);
        if (line === undefined) return false;
        return (
          line.at < daysAgo(now, retention.log) ||
          [line.event, ...Object.values(line.facts)].some((text) => erased.isMentionedIn(text, line.at))
        );
      },
      () => clock.sleep(0),
    );
    const before = { formerData: daysAgo(now, retention.backups), imports: daysAgo(now, retention.titles) };
    const leftovers = await deleteLeftovers(data, before);
    await this.#parts.forgetJournal(before.formerData);
    const backups = await expireBackups(data, before.formerData);
    await this.#confirm(Math.max(0, ...erasures.map(({ at }) => at)));
    if (this.#parts.mayTrim()) {
      await accounting.amend("/q/message/", (messages) => {
        const fresh = messages.filter(({ at }) => at >= daysAgo(now, retention.titles));
        return fresh.length === 0 ? undefined : fresh;
      });
      // No backup holds them any more, and no ledger.
      const confirmed = Math.min(
        ...accounting.query({ name: "boxes" }).flatMap((box) => (box.removed ? [] : [box.erasedUpTo ?? 0])),
      );
      const isOver = ({ at }: Erasure): boolean => daysAfter(at, retention.backups) < now && at <= confirmed;
      await accounting.amend("/q/erased/", (each) => (isOver(each) ? undefined : each));
      const people = await removeLeavers(this.#parts);
      if (people > 0) log.info("people who left long ago were removed", { people });
    }
    await this.#rewrite(now, Math.max(0, ...erasures.map(({ at }) => at)));
    if (rows + leftovers.length + backups.length > 0)
      log.info("personal data was deleted", { rows, leftovers, backups });
  }

  /** Tells the others that this ledger no longer names any user who was erased until then. */
  async #confirm(erasedUpTo: number): Promise<void> {
    const { accounting, box } = this.#parts;
    const before = accounting.query({ name: "box", id: box })?.erasedUpTo ?? 0;
    if (erasedUpTo > before)
      await accounting.execute({ name: "report-box", by: { kind: "box", name: box }, box, erasedUpTo });
  }

  async #deleteWords(due: Parameters<typeof dueWords>[1]): Promise<number> {
    const { books, clock } = this.#parts;
    let changed = 0;
    for (let first = 1; first <= books.rows; first += slice) {
      changed += books.file.deleteDue(first, first + slice - 1, (row) => dueWords(row, due));
      await clock.sleep(0);
    }
    for (let tries = 0; ; tries++) {
      try {
        books.file.emptyLog();
        return changed;
      } catch (error) {
        if (!isFault(error, "data-in-use") || tries === 10) throw error;
        await clock.sleep(againMs / 10);
      }
    }
  }

  /** Once a week, after an erasure, and again once the answers of that time are gone. */
  async #rewrite(now: number, erasedAt: number): Promise<void> {
    const file = join(this.#parts.data, "privacy.json");
    const text = await readFile(file, "utf8").catch(() => "{}");
    const { rewrittenAt = erasedAt === 0 ? now : 0 } = JSON.parse(text) as { rewrittenAt?: number };
    const isSince = (at: number): boolean => rewrittenAt <= at && at <= now;
    const isDue =
      Math.abs(now - rewrittenAt) >= rewriteEveryMs ||
      (erasedAt > 0 && (isSince(erasedAt) || isSince(erasedAt + answersKeptMs)));
    if (isDue && rewrittenAt !== now) await this.#parts.rewriteState();
    if (isDue || text === "{}") await replaceFile(file, JSON.stringify({ rewrittenAt: now }));
  }
}
