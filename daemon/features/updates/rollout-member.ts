// This box's part in a rollout: it fetches the file, installs it in its turn, and reports. No box leads, and
// each step follows from the state and the disk, so any box may crash at any moment.
import type { Accounting } from "#accounting.ts";
import {
  isFailure,
  isRolloutOpen,
  isSameKind,
  isSameRelease,
  nameMissingFile,
  type ReportedStage,
  type Rollout,
  type RolloutFile,
  turnMs,
  type UpdateTurn,
} from "#domain/boxes/rollout.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type BundleHeader, isOlderRelease } from "#update-format/bundle.ts";
import { type BoxProgress, findNextBox, listProgress, type ProgressParts } from "./rollout-progress.ts";
import type { SharedFiles } from "./shared-files.ts";
import type { Installer } from "./updates.ts";

export interface MemberParts extends ProgressParts {
  readonly box: BoxId;
  readonly version: string;
  readonly architecture: string;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly updates: Installer;
  readonly files: SharedFiles;
  readonly isNight: () => boolean;
  /** Aborts when the box stops. */
  readonly signal: AbortSignal;
  readonly clock: Pick<Clock, "now" | "monotonic">;
  readonly log: Pick<Log, "info" | "warn">;
}

/** Also the wait after a start, by when this box's copy of the state names every file that is needed. */
const tidyIntervalMs = 60_000;
/** The wait after a copy that was of no use. It doubles each time, since a copy is some 250 MB. */
const firstRetryMs = 10_000;

export class RolloutMember {
  readonly #parts: MemberParts;
  readonly #by: Actor;
  #tidiedAt: number;
  #retry: { readonly round: number; readonly at: number; readonly waitMs: number } | undefined;
  /** Since when this box has left a free turn to others. */
  #yieldsSince: number | undefined;
  /** True from taking a turn until the updater is asked, and so also after that has failed. */
  #owesRequest = false;

  constructor(parts: MemberParts) {
    this.#parts = parts;
    this.#by = { kind: "box", name: parts.box };
    this.#tidiedAt = parts.clock.monotonic();
  }

  /** Does the next thing that is due. Call it every few seconds, and never twice at once. */
  async step(): Promise<void> {
    const { accounting, updates, box, isNight } = this.#parts;
    const rollout = accounting.query({ name: "rollout" });
    const isOpen = rollout !== undefined && isRolloutOpen(rollout);
    const isTurnFree = rollout?.state === "running" && !rollout.turn && (!rollout.atNight || isNight());
    if (!isTurnFree) this.#yieldsSince = undefined;
    await this.#tidy(isOpen ? rollout.files : []);
    if (!isOpen || (await updates.isInstalling())) return;
    if (rollout.turn?.box === box) return this.#endTurn(rollout, rollout.turn);
    if (await this.#isUpToDate(rollout)) return this.#reportInstalled(rollout);
    if (rollout.state === "running") await this.#prepareAndInstall(rollout, isTurnFree);
  }

  async #prepareAndInstall(rollout: Rollout, isTurnFree: boolean): Promise<void> {
    const { updates, files, architecture } = this.#parts;
    const running = await updates.running();
    if (!running) return this.#report(rollout, "by-system");
    const file = rollout.files.find((each) => isSameKind(each, { ...running, architecture }));
    if (!file) return this.#report(rollout, nameMissingFile(rollout, architecture));
    if (this.#reportedStage(rollout) !== "ready" || !files.has(file.sha256)) {
      const stage = await this.#obtain(rollout, file);
      if (stage) await this.#report(rollout, stage);
    } else if (isTurnFree && this.#isNext(rollout)) await this.#install(rollout, file);
  }

  async #isUpToDate({ release }: Rollout): Promise<boolean> {
    const { updates, version } = this.#parts;
    // A package has a version, but no build time.
    return !isOlderRelease((await updates.running()) ?? { version, built: release.built }, release);
  }

  /** Gets a checked copy of the file. Returns undefined while there is nothing new to report. */
  async #obtain(rollout: Rollout, file: RolloutFile): Promise<ReportedStage | undefined> {
    const { files, updates, clock, log, signal } = this.#parts;
    const isWanted = (found: BundleHeader | string): boolean =>
      typeof found !== "string" &&
      found.sha256 === file.sha256 &&
      isSameKind(found, file) &&
      isSameRelease(found, rollout.release);
    const retry = this.#retry?.round === rollout.round ? this.#retry : undefined;
    if (retry && clock.monotonic() < retry.at) return undefined;
    const waitMs = retry ? 2 * retry.waitMs : firstRetryMs;
    const backOff = (from: BoxId, found: BundleHeader | string): void => {
      log.warn("a copy of the update is of no use", { from, found });
      this.#retry = { round: rollout.round, at: clock.monotonic() + waitMs, waitMs };
    };
    if (files.has(file.sha256)) {
      const found = await updates.check(files.pathOf(file.sha256));
      if (isWanted(found)) return "ready";
      backOff(this.#parts.box, found);
    }
    let stage: ReportedStage | undefined = "no-file";
    for (const from of this.#listSources(rollout, file)) {
      const found = await files.fetch(file.sha256, from, signal);
      if (signal.aborted) return undefined;
      if (isWanted(found)) return "ready";
      if (found === "busy") stage = undefined;
      else if (found !== "away") backOff(from, found);
      if (found === "no-room" || found === "unsigned") return found;
    }
    return stage;
  }

  #listSources(rollout: Rollout, { from }: RolloutFile): BoxId[] {
    const { box, isSilent } = this.#parts;
    const holders = this.#listBoxes(rollout).filter(({ stage }) =>
      ["ready", "held", "installing", "installed"].includes(stage),
    );
    return [...new Set([from, ...holders.map(({ id }) => id)])].filter((id) => id !== box && !isSilent(id));
  }

  /** A box that answers but does not get on holds the others up for the length of one turn. */
  #isNext(rollout: Rollout): boolean {
    const { box, clock } = this.#parts;
    this.#yieldsSince ??= clock.monotonic();
    return findNextBox(this.#listBoxes(rollout)) === box || clock.monotonic() - this.#yieldsSince > turnMs;
  }

  async #install({ round, release }: Rollout, { sha256 }: RolloutFile): Promise<void> {
    const { accounting, updates, files, box, log } = this.#parts;
    const refusal = await updates.install(files.pathOf(sha256), async () => {
      const statusAt = (await updates.state())?.at ?? 0;
      const outcome = await accounting.execute({
        name: "take-update-turn",
        by: this.#by,
        box,
        round,
        statusAt,
      });
      this.#owesRequest = !isRefusal(outcome);
      return isRefusal(outcome) ? outcome : undefined;
    });
    this.#owesRequest = false;
    if (!refusal) log.info("this box installs the cluster's update", { version: release.version });
  }

  async #endTurn(rollout: Rollout, { at, statusAt }: UpdateTurn): Promise<void> {
    if (await this.#isUpToDate(rollout)) return this.#report(rollout, "installed", at);
    const last = await this.#parts.updates.state();
    // The updater was never asked: the request could not be written, or the box stopped before that.
    if ((last?.at ?? 0) === statusAt)
      return this.#report(rollout, this.#owesRequest ? "failed" : "ready", at);
    return this.#report(rollout, last?.state === "went-back" ? "went-back" : "failed", at);
  }

  async #reportInstalled(rollout: Rollout): Promise<void> {
    const { accounting, box } = this.#parts;
    await this.#report(rollout, "installed");
    if (accounting.query({ name: "box", id: box })?.role === "observer") return;
    if (this.#listBoxes(rollout).every(({ stage }) => stage === "installed"))
      await accounting.execute({ name: "finish-rollout", by: this.#by, round: rollout.round });
  }

  /** A report that is refused or lost is made again by a later step. */
  async #report(rollout: Rollout, stage: ReportedStage, turnAt?: number): Promise<void> {
    const { accounting, box, log } = this.#parts;
    if (turnAt === undefined && this.#reportedStage(rollout) === stage) return;
    if (isFailure(stage)) log.warn("the cluster's update stops at this box", { stage });
    await accounting.execute({
      name: "report-update",
      by: this.#by,
      box,
      round: rollout.round,
      stage,
      ...defined({ turnAt }),
    });
  }

  #reportedStage({ round }: Rollout): ReportedStage | undefined {
    const report = this.#parts.accounting.query({ name: "update-report", box: this.#parts.box });
    return report?.round === round ? report.stage : undefined;
  }

  #listBoxes(rollout: Rollout): BoxProgress[] {
    return listProgress(this.#parts, rollout, this.#parts.clock.now());
  }

  async #tidy(needed: readonly RolloutFile[]): Promise<void> {
    const { clock, files } = this.#parts;
    if (clock.monotonic() - this.#tidiedAt < tidyIntervalMs) return;
    this.#tidiedAt = clock.monotonic();
    await files.keepOnly(needed.map(({ sha256 }) => sha256));
  }
}
