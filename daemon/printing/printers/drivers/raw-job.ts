// Follows one job at a printer with a raw connection: by its unsolicited messages, by its counter once the document is there, and over a
// new connection where the old one is lost.
import { defined } from "../../../domain/defined.ts";
import type { FinalState } from "../../../domain/evidence.ts";
import { isFault } from "../../../runtime/faults.ts";
import type { PrintOrder, Progress } from "./contract.ts";
import { NestedJobs } from "./nested-jobs.ts";
import { type PjlJobReport, hear, impressionsOf, nothingHeard } from "./pjl-evidence.ts";
import type { PjlAnswer } from "./pjl-answers.ts";
import { closeJob, listen } from "./pjl.ts";
import { answerMs, type RawLine } from "./raw-line.ts";
import type { RawConnection } from "./raw-wire.ts";

const tickMs = 500;
const askMs = 2_000;
const askAgainMs = 10_000;
/** Time after which a printer that takes no byte counts as stopped. */
const notTakingMs = 10_000;
/** A printer that talks says something every 10 s. Silent for so long after the document, it is asked over another connection. */
const silentMs = 45_000;
/** Ready, with its counter still: longer than any pause between two pages that we saw. */
const restMs = 8_000;
/** Counters lag the end of a job by up to a page's time. */
const lagMs = 5_000;
/** A printer that cancels at a page's end needs some seconds; one that does not within this is reported as unknown, and its owner listed. */
const cancelLimitMs = 30_000;
/** One that never says a word closes once it has read all; some never close. */
const lingerMs = 90_000;

export class RawJob {
  readonly #line: RawLine;
  /** Token in the job's name. */
  readonly token: string;
  readonly #progress: (progress: Progress) => void;
  /** The one the document goes by. */
  readonly #first: RawConnection | undefined;
  wire: RawConnection | undefined;
  heard: PjlJobReport = nothingHeard;
  /** `any`: a byte of the document was on its way; `all`: it is there, or nothing more will be sent. */
  sent = { any: false, all: false, allAt: 0 };
  /** The document was not sent in full. */
  cut = false;
  /** Set where the document passes with its own commands. */
  original: PrintOrder["original"];
  readonly #nested: NestedJobs;

  constructor(line: RawLine, token: string, progress: (progress: Progress) => void, wire?: RawConnection) {
    this.#line = line;
    this.token = token;
    this.#nested = new NestedJobs(token);
    this.#progress = progress;
    this.#first = wire;
    this.wire = wire;
  }

  /** Records the printer's messages before the document. */
  begin(told: readonly PjlAnswer[]): void {
    const { counter, condition } = told.reduce(
      (heard, answer) => hear(heard, answer, this.token),
      nothingHeard,
    );
    this.heard = {
      ...nothingHeard,
      ...(counter === undefined ? {} : { before: counter, counter }),
      ...(condition ? { condition } : {}),
    };
  }

  /** After a restart: the document is there, or will never be. false: it does not tell its count. */
  async resume(signal: AbortSignal): Promise<boolean> {
    const wire = await this.#line.open(signal);
    this.wire = wire;
    wire.send(listen()).catch(() => undefined);
    const told = await this.#line.readResponse(wire, this.#line.sendQuery(wire, "STATUS", "PAGECOUNT"), answerMs, signal);
    for (const answer of told ?? []) this.heard = hear(this.heard, answer, this.token);
    this.markAllSent();
    return this.heard.counter !== undefined;
  }

  /**
   * Follows a document that was sent another way: until it is over, and no longer than a cancel takes once the signal aborts. undefined:
   * the printer does not report it.
   */
  async follow(signal: AbortSignal): Promise<FinalState | undefined> {
    const { clock } = this.#line;
    try {
      if (!(await this.resume(clock.timeout(cancelLimitMs)))) return undefined;
    } catch (error) {
      if (isFault(error, "printer-failed")) return undefined;
      throw error;
    }
    return (await this.watch(signal)) ?? (await this.watch(clock.timeout(cancelLimitMs))) ?? "unknown";
  }

  /** Ends the document where it is, and hears what came out. Of one that is there in full only its end can be waited for. */
  async giveUp(byPerson: boolean): Promise<FinalState> {
    this.cut = !this.sent.all;
    if (this.cut) {
      this.wire?.send(closeJob(this.token)).catch(() => undefined);
      this.markAllSent();
    }
    const final = (await this.watch(this.#line.clock.timeout(cancelLimitMs))) ?? "unknown";
    if (!this.cut || final === "unknown") return final;
    return byPerson ? "canceled" : "aborted";
  }

  markAllSent(): void {
    this.sent = { any: true, all: true, allAt: this.#line.clock.monotonic() };
    // One that never said a word has no other way to learn that this was all.
    if (this.wire?.heardAt === undefined && !this.#line.talks) this.wire?.finish(2 * lingerMs);
  }

  /** undefined: the signal aborted. `unknown`: it could not be reached for `lostAfterMs`. */
  async watch(signal: AbortSignal, lostAfterMs = Number.POSITIVE_INFINITY): Promise<FinalState | undefined> {
    const { clock } = this.#line;
    let movedAt = clock.monotonic();
    let askedAt = Number.NEGATIVE_INFINITY;
    let answers = this.heard.answers;
    let lostAt: number | undefined;
    while (!signal.aborted) {
      const now = clock.monotonic();
      const { wire } = this;
      if (wire === undefined) {
        lostAt ??= now;
        if (now - lostAt > lostAfterMs) return "unknown";
        if (await this.#reopen(signal)) {
          lostAt = undefined;
          askedAt = Number.NEGATIVE_INFINITY;
        }
        continue;
      }
      if (this.#listen(wire)) movedAt = now;
      const final = this.#ended(wire, now, movedAt);
      if (final !== undefined) return final;
      if (this.#isLost(wire, now)) {
        // One that is only silent may still hold some of the document.
        if (wire !== this.#first || wire.state !== "open" || this.#line.isSole) wire.finish();
        this.wire = undefined;
        continue;
      }
      // One that tells of its pages unasked is left to print.
      const soon = this.heard.answers > answers && (this.heard.end !== undefined || !this.heard.page);
      if (this.sent.all && wire.heardAt !== undefined && now - askedAt > (soon ? askMs : askAgainMs)) {
        askedAt = now;
        answers = this.heard.answers;
        this.#line.sendQuery(wire, "STATUS", "PAGECOUNT");
      }
      this.#tell(this.#howItGoes(wire, now));
      await wire.waitForMessage(tickMs, signal);
    }
    return undefined;
  }

  /** A document that is given up must not go on arriving. */
  close(): void {
    for (const wire of new Set([this.#first, this.wire])) {
      if (this.cut || !this.sent.all) wire?.drop();
      else wire?.finish();
    }
  }

  /** Reads new answers. Says whether something moved. */
  #listen(wire: RawConnection): boolean {
    const before = this.heard;
    for (const message of wire.takeMessages()) {
      const answer = this.original ? this.#nested.translate(message) : message;
      if (answer) this.heard = hear(this.heard, answer, this.token);
    }
    const { page, counter, condition, end } = this.heard;
    return (
      page !== before.page ||
      counter !== before.counter ||
      condition?.state !== before.condition?.state ||
      end !== before.end
    );
  }

  #ended(wire: RawConnection, now: number, movedAt: number): FinalState | undefined {
    const { end, page, condition, answers } = this.heard;
    const still = now - movedAt;
    if (end) return (end.pages ?? 0) > 0 || (page ?? 0) > 0 || still > lagMs ? end.final : undefined;
    if (!this.sent.all) return undefined;
    if (wire.heardAt === undefined && !this.#line.talks) {
      if (wire.state === "open") return now - this.sent.allAt > lingerMs ? "completed" : undefined;
      return wire.state === "ended" ? "completed" : "unknown";
    }
    if (answers === 0 || still < restMs || (condition && condition.state !== "idle")) return undefined;
    // The printer has read everything and is ready: pages that it did not report did not come out.
    return impressionsOf(this.heard) === 0 && !this.original?.locked ? "aborted" : "completed";
  }

  #isLost(wire: RawConnection, now: number): boolean {
    if (wire.state !== "open") return this.sent.all;
    return this.sent.all && now - Math.max(wire.heardAt ?? wire.openedAt, this.sent.allAt) > silentMs;
  }

  /** Never at once: a printer that hangs up each time would be called without end. */
  async #reopen(signal: AbortSignal): Promise<boolean> {
    await this.#line.clock.sleep(askMs, signal).catch(() => undefined);
    try {
      this.wire = await this.#line.open(signal);
    } catch (error) {
      if (!isFault(error, "printer-failed")) throw error;
      this.#tell({ state: "stopped", reasons: ["printer-unreachable"] });
      return false;
    }
    this.heard = { ...this.heard, missed: true };
    this.wire.send(listen()).catch(() => undefined);
    this.#line.sendQuery(this.wire, "STATUS", "PAGECOUNT");
    return true;
  }

  #howItGoes(wire: RawConnection, now: number): Progress {
    const { condition } = this.heard;
    if (condition?.state === "stopped")
      return { state: "stopped", reasons: condition.reasons, ...(this.sent.all ? { keeps: true } : {}) };
    if (this.sent.all) return { state: "printing" };
    return now - wire.takenAt > notTakingMs
      ? { state: "stopped", reasons: ["quoin-not-taking-data"] }
      : { state: "sending" };
  }

  #tell(progress: Progress): void {
    const impressions = impressionsOf(this.heard);
    this.#progress({ ...progress, ...defined({ impressions }) });
  }
}
