// Starts a source's run soon after a push, and deletes pushed records that serve nothing any more.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { SourceName } from "#domain/ids.ts";
import type { Source } from "#domain/people/user-source.ts";
import { hourMs, minuteMs } from "#domain/time-units.ts";
import { deriveUserId } from "#features/directories/index.ts";
import { forEachConcurrently } from "#features/lists/index.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { type ScimResource, scimTypes } from "./rules/scim.ts";
import { hasUnappliedPushes } from "./scim-reader.ts";
import { inBatches, ScimRecords, type ScimState } from "./scim-records.ts";

interface UpkeepParts extends ScimState, Pick<Core, "box" | "clock" | "log"> {
  readonly sources: { runDue(only: SourceName): Promise<void> };
}

const minQuietMs = 1_000;
/**
 * A run reads everybody. Waiting this many times as long as the last one took keeps runs to a small share of the
 * time, however many people are pushed and however slowly.
 */
const quietPerRunTime = 10;

export class ScimUpkeep {
  readonly #parts: UpkeepParts;
  readonly #timers = new Map<SourceName, () => void>();
  /** For each source, the change and the run after which it was last tidied, and when. */
  readonly #tidied = new Map<SourceName, { readonly mark: string; readonly at: number }>();
  #isStopped = false;

  constructor(parts: UpkeepParts) {
    this.#parts = parts;
  }

  /** Returns a function that stops all timers. */
  start(): () => Promise<void> {
    const task = runEvery(minuteMs, "tidy what was pushed by SCIM", () => this.tidy(), this.#parts);
    return async () => {
      this.#isStopped = true;
      for (const cancel of this.#timers.values()) cancel();
      await task.stop();
    };
  }

  /** Runs the source once its pushes pause. If they never do, the schedule runs it every minute. */
  runSoon(name: SourceName, minDelayMs = minQuietMs): void {
    const { accounting, clock, log, sources } = this.#parts;
    const { startedAt = 0, endedAt = startedAt } = accounting.query({ name: "run", source: name }) ?? {};
    const quietMs = Math.max(minDelayMs, (endedAt - startedAt) * quietPerRunTime);
    this.#timers.get(name)?.();
    if (this.#isStopped || quietMs >= minuteMs) return;
    const run = async (): Promise<void> => {
      await sources.runDue(name);
      // A run that was under way already may have missed the last push.
      const source = accounting.query({ name: "source", source: name });
      if (source && !source.paused && hasUnappliedPushes(this.#parts, source))
        this.runSoon(name, 2 * quietMs);
    };
    const report = (error: unknown): void =>
      log.warn("what was pushed is applied later", { source: name, error });
    this.#timers.set(
      name,
      clock.after(quietMs, () => void run().catch(report)),
    );
  }

  async tidy(): Promise<void> {
    const { accounting, box, clock } = this.#parts;
    if (accounting.query({ name: "box", id: box })?.role === "observer") return;
    for (const { source: name, count } of accounting.query({ name: "scim-changes" })) {
      const found = accounting.query({ name: "source", source: name });
      const source = found?.kind === "scim" ? found : undefined;
      const mark = `${count}:${accounting.query({ name: "run", source: name })?.run}`;
      const last = this.#tidied.get(name);
      if (source && last?.mark === mark && Math.abs(clock.now() - last.at) < hourMs) continue;
      const isAtRest = source !== undefined && this.#isAtRest(source);
      await this.#forget(new ScimRecords(this.#parts, name), isAtRest);
      if (isAtRest) this.#tidied.set(name, { mark, at: clock.now() });
    }
  }

  /**
   * Says whether no sync is running. A running sync could still add a user who was deleted after the sync
   * read them.
   */
  #isAtRest(source: Source): boolean {
    const run = this.#parts.accounting.query({ name: "run", source: source.name });
    return run === undefined || run.endedAt !== undefined;
  }

  async #forget(records: ScimRecords, isAtRest: boolean): Promise<void> {
    const { accounting, box } = this.#parts;
    const { source } = records;
    const by: Actor = { kind: "box", name: box };
    const command = { name: "forget-scim-records", by, source } as const;
    const isRemoved = (): boolean => accounting.query({ name: "source", source })?.kind !== "scim";
    const lastRun = accounting.query({ name: "run", source })?.run;
    const isSettled = (): boolean => isAtRest && accounting.query({ name: "run", source })?.run === lastRun;
    for (const type of scimTypes)
      for await (const page of records.pages(type)) {
        if (this.#isStopped) return;
        const spent = page.filter((resource) => isRemoved() || this.#isSpent(resource, isSettled()));
        await forEachConcurrently(
          spent,
          async ({ id }) => void (await accounting.execute({ ...command, resource: { type, id } })),
        );
      }
    for await (const page of records.memberships()) {
      const spent = page.filter(
        ({ group, type, id }) => !records.find("Group", group) || !records.find(type, id),
      );
      for (const memberships of inBatches(spent)) await accounting.execute({ ...command, memberships });
    }
    if (isRemoved()) await accounting.execute({ ...command, isLast: true });
  }

  /** Whether a user was erased, or was deleted and has left. `isSettled`: no run is under way. */
  #isSpent({ source, type, id, sealed }: ScimResource, isSettled: boolean): boolean {
    if (type !== "User") return false;
    const user = this.#parts.accounting.query({ name: "person-of-source", user: deriveUserId(source, id) });
    if (user?.erasedAt !== undefined) return true;
    const isPresent =
      user?.leavingSince === undefined &&
      user?.sources?.some((entry) => entry.name === source && entry.id === id);
    return sealed === undefined && isSettled && !isPresent;
  }
}
