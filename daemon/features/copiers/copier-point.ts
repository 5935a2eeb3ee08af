// One copier beside a terminal of this box: looks at its counters, opens it for the user who is signed in, and books what came out.
import type { Accounting } from "../../accounting.ts";
import {
  controlOf,
  type Copier,
  type CopierFunction,
  type CopierService,
  type CopierTerms,
} from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { JobId, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { type Money, money } from "../../domain/money.ts";
import { isRefusal } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";
import { allowedNow, costOf } from "./allowed.ts";
import { afterLook, afterTrial } from "./attribution.ts";
import { afterCodes, type CodeReading, type ReadingOutcome } from "./codes/readings.ts";
import type { Counts } from "./counts.ts";
import { addSides, type Sides, tallyOf } from "./made-pages.ts";
import type { CopierMeter } from "./meters/contract.ts";
import type { CopierFile, CopierRecord, UnbookedPages } from "./record.ts";
import { stillLate } from "./visits.ts";

/** Copies of a visit so far, and the price of all that it made. */
export interface CopiedSoFar {
  readonly pages: number;
  readonly amount: Money;
}

export interface CopierVisitor {
  readonly user: UserId;
  copied(soFar: CopiedSoFar): void;
}

/** A visit that lasts. */
export interface CopierVisitHandle {
  /** Copies from now on are for this activity. */
  copyFor(activity: string): void;
  end(): void;
}

interface PresentVisitor extends CopierVisitor {
  /** ms since 1970. */
  readonly since: number;
  activity?: string;
  /** Price of what is booked. */
  charged: Money;
  /** Booked copies. */
  copies: Sides;
}

export interface CopierPointParts {
  readonly copier: Copier;
  readonly meter: CopierMeter;
  readonly file: CopierFile;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly by: Actor;
  /** Word for its pages in lists. */
  readonly titleOf: (service: CopierService | "fax-in") => string;
  readonly nextNumber: () => Promise<number>;
  /** A print is under way at the same machine. */
  readonly isPrinting: () => boolean;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** Interval of looks while no user is there: pages that are copied without signing in are found, and no copier is kept awake. */
const idleMs = 30_000;
/** Pages that follow each other sooner are one job. */
const togetherMs = 1_500;
const answerMs = 3_000;
/** Time for which counters may move before they are believed: a long run of copies keeps its maker signed in. */
const mostMovingMs = 5_000;
/** Interval of writing down that a visit goes on. */
const aliveMs = 10_000;
/** Time after which a terminal without a box counts as left: as long as it waits for a key, and counts down. */
const leftMs = 40_000;
/** Interval of tries to book, while the box is cut off. */
const againMs = 10_000;

export class CopierPoint {
  readonly #parts: CopierPointParts;
  #visitor: PresentVisitor | undefined;
  /** Counters at the last look, which may still be moving, and when they first stood there. */
  #seen: Counts | undefined;
  #seenAt = 0;
  /** Last look, also where nothing had moved. */
  #lookedAt: number;
  #printedAt: number;
  #silentSince: number | undefined;
  /** Functions that the copier was opened for. undefined: unknown, as after a start; the copier is closed first. */
  #opened: string | undefined;
  #turn: Promise<unknown> = Promise.resolve();
  #cancel: () => void = () => undefined;
  #isClosed = false;
  #triedAt = Number.NEGATIVE_INFINITY;

  constructor(parts: CopierPointParts) {
    this.#parts = parts;
    const { movedAt } = parts.copier;
    // Another box has counted since this file was written: its pages would be booked again.
    if (movedAt !== undefined && movedAt !== parts.file.record.movedAt)
      void this.#write(({ unbooked }) => ({ visits: [], unbooked, movedAt }));
    const { look, visits, printedAt = Number.NEGATIVE_INFINITY } = parts.file.record;
    this.#printedAt = printedAt;
    this.#lookedAt = look?.at ?? parts.clock.now();
    // The box stopped while a user was signed in: the terminal would have signed them out since.
    const until = Math.min(parts.clock.now(), this.#lookedAt + aliveMs + leftMs);
    if (visits.some(({ to }) => to === undefined)) void this.#write((record) => ended(record, until));
    this.#later(0);
  }

  /** undefined: it answers. ms since 1970. */
  get silentSince(): number | undefined {
    return this.#silentSince;
  }

  get record(): CopierRecord {
    return this.#parts.file.record;
  }

  /** Opens the copier for a user who signed in beside it. */
  visit(visitor: CopierVisitor): CopierVisitHandle {
    const since = this.#parts.clock.now();
    const here: PresentVisitor = { ...visitor, since, charged: money(0), copies: { mono: 0, color: 0 } };
    this.#visitor = here;
    void this.#next(() => this.#begin(here));
    return {
      copyFor: (activity) => {
        here.activity = activity;
        void this.#next(() => this.#chosen(here));
      },
      end: () => {
        if (this.#visitor === here) this.#visitor = undefined;
        void this.#next(() => this.#end());
      },
    };
  }

  /** Notes that a print begins or ends at the same machine, which may be between two looks. */
  notePrint(): void {
    if (!this.#parts.meter.countsPrints) return;
    const printedAt = this.#parts.clock.now();
    this.#printedAt = printedAt;
    void this.#next(() => this.#write((record) => ({ ...record, printedAt }))).catch(() => undefined);
  }

  /** Runs trial copies, of which nothing is booked. Once some were counted, the counters' present values are believed. */
  trial<T extends object>(act: (meter: CopierMeter) => Promise<T | undefined>): Promise<T | undefined> {
    return this.#next(async () => {
      const first = await this.#read();
      if (first) await this.#account(first);
      const { look } = this.record;
      try {
        const trial = await act(this.#parts.meter);
        if (trial && !isRefusal(trial)) await this.#write((record) => afterTrial(record, look));
        return trial;
      } finally {
        const counts = await this.#read();
        this.#lookedAt = this.#parts.clock.now();
        if (counts) await this.#write((record) => ({ ...record, look: { at: this.#lookedAt, counts } }));
        this.#opened = undefined;
      }
    });
  }

  /** Takes the counters by code of a file, and books what is new. */
  readCodes(reading: CodeReading): Promise<ReadingOutcome> {
    return this.#next(async () => {
      const { record, outcome } = afterCodes(this.record, reading, this.#parts.clock.now());
      await this.#write(() => record);
      this.#later(togetherMs);
      return outcome;
    });
  }

  /** Notes that a list with the codes of these people was made: those who were on none begin at 0. */
  listCodes(people: readonly UserId[]): Promise<void> {
    return this.#next(async () => {
      // Files were read at another box: only the next one tells the counters' values.
      if (this.#parts.copier.trial && !this.record.files) return;
      await this.#write((record) => ({
        ...record,
        codes: { ...Object.fromEntries(people.map((user) => [user, {}])), ...record.codes },
      }));
    });
  }

  /** Closes the copier, too: while nothing counts it, copies would be free. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#cancel();
    this.#visitor = undefined;
    await this.#next(() => this.#end()).catch(() => undefined);
  }

  /** Books what still waits, after `close`: this box counts the copier no longer. */
  bookRest(): Promise<void> {
    return this.#next(async () => {
      for (const pages of this.record.unbooked) if (!(await this.#bookOne(pages))) return;
    });
  }

  /** Acts follow each other: each reads and writes what the one before left. */
  #next<T>(act: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(act);
    this.#turn = done.catch((error: unknown) =>
      this.#parts.log.warn("a copier was not followed", { copier: this.#name, error }),
    );
    return done;
  }

  get #name(): string {
    return this.#parts.copier.name;
  }

  #later(ms: number): void {
    this.#cancel();
    if (this.#isClosed) return;
    this.#cancel = this.#parts.clock.after(ms, () => {
      void this.#next(() => this.#round())
        .catch(() => undefined)
        .then(() => this.#later(this.#isBusy ? this.#parts.meter.lookMs : idleMs));
    });
  }

  get #isBusy(): boolean {
    const { file, clock, meter } = this.#parts;
    // The last look comes after the time in which pages may be late: from then on they belong to no visit.
    const last = this.#silentSince === undefined ? this.#lookedAt : clock.now();
    return (
      this.#visitor !== undefined ||
      !isSame(this.#seen, file.record.look?.counts) ||
      file.record.unbooked.length > 0 ||
      stillLate(file.record.visits, last, meter.lateMs).length > 0
    );
  }

  async #round(): Promise<void> {
    const before = this.#seen;
    const counts = await this.#read();
    if (counts) {
      const isStill = isSame(before, counts);
      // A counter that still moves may show a side in black that is one in colour.
      const isLong = this.#parts.clock.now() - this.#lookedAt >= mostMovingMs;
      if (isStill || isLong || this.#parts.meter.open) await this.#account(counts);
      await this.#allow();
    }
    await this.#book();
  }

  /** undefined: it does not answer. */
  async #read(): Promise<Counts | undefined> {
    const { meter, clock, log, isPrinting } = this.#parts;
    if (meter.countsPrints && isPrinting()) this.#printedAt = clock.now();
    try {
      const counts = await meter.read(clock.timeout(answerMs));
      if (!isSame(counts, this.#seen)) this.#seenAt = clock.now();
      this.#seen = counts;
      if (this.#silentSince !== undefined) log.info("a copier answers again", { copier: this.#name });
      this.#silentSince = undefined;
      return this.#seen;
    } catch (error) {
      if (this.#silentSince === undefined)
        log.info("a copier does not answer", { copier: this.#name, error });
      this.#silentSince ??= clock.now();
      return undefined;
    }
  }

  async #account(counts: Counts): Promise<void> {
    const { file, clock, meter, copier } = this.#parts;
    const at = clock.now();
    const { look } = file.record;
    const hasMoved = !isSame(look?.counts, counts);
    if (hasMoved || (this.#visitor !== undefined && at - (look?.at ?? 0) >= aliveMs)) {
      const hasPrinted = meter.countsPrints === true && this.#printedAt + meter.lateMs > this.#lookedAt;
      const since = look && { ...look, at: this.#lookedAt };
      const printedAt = hasPrinted ? this.#printedAt : undefined;
      await this.#write((record) =>
        afterLook(
          { ...record, ...defined({ look: since, printedAt }) },
          {
            at: hasMoved ? this.#seenAt : at,
            counts,
            lateMs: meter.lateMs,
            control: controlOf(copier),
            hasPrinted,
            ...defined({ a3: copier.trial?.a3 }),
          },
        ),
      );
    }
    this.#lookedAt = at;
    if (hasMoved) this.#tell();
  }

  async #begin(visitor: PresentVisitor): Promise<void> {
    const { meter, clock } = this.#parts;
    // Waits until all pages of the visit before are counted; no longer where the clock was set back during the wait.
    const until = clock.monotonic() + meter.lateMs;
    while (
      meter.open &&
      clock.monotonic() < until &&
      stillLate(this.record.visits, clock.now(), meter.lateMs).length > 0
    ) {
      await clock.sleep(meter.lookMs);
      const late = await this.#read();
      if (late) await this.#account(late);
    }
    if (this.#visitor !== visitor) return;
    const from = clock.now();
    const counts = await this.#read();
    if (counts) await this.#account(counts);
    await this.#write((record) => ({
      ...record,
      visits: [
        ...record.visits,
        {
          user: visitor.user,
          from: counts ? this.#lookedAt : from,
          ...defined({ activity: visitor.activity }),
        },
      ],
    }));
    await this.#allow();
    if (!this.#termsOf(visitor)?.asksActivity) this.#tell();
    this.#later(meter.lookMs);
  }

  /** The visitor has chosen an activity: it is that of the pages that come from now on. */
  async #chosen(visitor: PresentVisitor): Promise<void> {
    if (this.#visitor !== visitor) return;
    const counts = await this.#read();
    if (counts) await this.#account(counts);
    await this.#write((record) => ({
      ...record,
      visits: record.visits.map((visit) =>
        visit.to === undefined && visit.user === visitor.user
          ? { ...visit, ...defined({ activity: visitor.activity }) }
          : visit,
      ),
    }));
    await this.#allow();
    this.#tell();
  }

  async #end(): Promise<void> {
    await this.#allow();
    if (this.record.visits.some(({ to }) => to === undefined))
      await this.#write((record) => ended(record, this.#parts.clock.now()));
  }

  /** Opens what the visitor may use and can pay, and closes the rest. */
  async #allow(): Promise<void> {
    const { meter, clock, log } = this.#parts;
    if (!meter.open) return;
    const functions = this.#functions();
    const wanted = functions.join(" ");
    if (wanted === this.#opened) return;
    try {
      await meter.open(new Set(functions), clock.timeout(answerMs));
      this.#opened = wanted;
    } catch (error) {
      log.warn("a copier was neither opened nor closed", { copier: this.#name, error });
    }
  }

  #functions(): readonly CopierFunction[] {
    const visitor = this.#visitor;
    const terms = visitor && this.#termsOf(visitor);
    // Copies would be free while its counters are in doubt.
    if (!terms || terms.asksActivity || this.record.doubt) return [];
    return allowedNow(
      terms,
      this.record.unbooked.filter((each) => each.user === visitor.user),
      this.#parts.copier.trial?.runsOn,
    );
  }

  /** Terms of the visitor now, after what they have copied in this visit. */
  #termsOf(visitor: PresentVisitor): CopierTerms | undefined {
    const { accounting, copier } = this.#parts;
    const { user, activity } = visitor;
    const made = tallyOf(this.#copiesOf(visitor));
    return accounting.query({
      name: "copier-terms",
      copier: copier.name,
      user,
      made,
      ...defined({ activity }),
    });
  }

  /** Copies of this visit, also those that are not booked yet. */
  #copiesOf(visitor: PresentVisitor): Sides {
    const waiting = this.#waitingOf(visitor).filter(({ service }) => service === "copy");
    return waiting.reduce(addSides, visitor.copies);
  }

  /** Pages of this visit that are not booked yet. */
  #waitingOf({ user, since }: PresentVisitor): readonly UnbookedPages[] {
    return this.record.unbooked.filter((each) => each.user === user && each.at >= since);
  }

  /** Tells the terminal what its visitor has made. */
  #tell(): void {
    const visitor = this.#visitor;
    const terms = visitor && this.#termsOf(visitor);
    if (!terms) return;
    const { mono, color } = this.#copiesOf(visitor);
    const amount = this.#waitingOf(visitor).reduce(
      (sum, each) => sum + costOf(each, terms),
      visitor.charged as number,
    );
    visitor.copied({ pages: mono + color, amount: money(amount) });
  }

  /** Books pages that no others followed, in their order. What the box cannot book now waits. */
  async #book(): Promise<void> {
    const { file, clock } = this.#parts;
    const now = clock.now();
    if (now - this.#triedAt < againMs) return;
    for (const pages of file.record.unbooked) {
      if (pages.job === undefined && now - pages.at < togetherMs) continue;
      if (!(await this.#bookOne(pages))) {
        this.#triedAt = now;
        return;
      }
    }
  }

  async #bookOne(pages: UnbookedPages): Promise<boolean> {
    const { accounting, copier, by, clock, random, nextNumber, titleOf, log } = this.#parts;
    const job = pages.job ?? { id: uuidv7(clock.now(), random) as JobId, number: await nextNumber() };
    // Durable before it is sent: after a crash the same job is booked again, which is once.
    if (!pages.job) await this.#write((record) => replaced(record, pages, { ...pages, job }));
    const { service, user, activity, review, received } = pages;
    const sides = tallyOf(pages);
    const booked = await accounting
      .execute({
        name: "book-copies" as const,
        by,
        copier: copier.name,
        job: job.id,
        number: job.number,
        service,
        title: titleOf(received ? "fax-in" : service),
        sides,
        ...defined({ user, activity, review, received }),
        madeAt: pages.at,
      })
      .catch((error: unknown) => {
        log.info("copies wait to be booked", { copier: this.#name, error });
        return undefined;
      });
    if (booked === undefined) return false;
    if (isRefusal(booked)) {
      log.warn("copies were not booked yet", { copier: this.#name, refused: booked.refused });
      return false;
    }
    const visitor = this.#visitor;
    if (visitor && visitor.user === user && pages.at >= visitor.since) {
      visitor.charged = money(visitor.charged + booked.charged);
      if (service === "copy") visitor.copies = addSides(visitor.copies, pages);
    }
    await this.#write((record) => ({
      ...record,
      unbooked: record.unbooked.filter((each) => each.job?.id !== job.id),
    }));
    return true;
  }

  #write(change: (record: CopierRecord) => CopierRecord): Promise<void> {
    return this.#parts.file.change(change);
  }
}

const isSame = (a: Counts | undefined, b: Counts | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

const ended = (record: CopierRecord, to: number): CopierRecord => ({
  ...record,
  visits: record.visits.map((visit) =>
    visit.to === undefined ? { ...visit, to: Math.max(visit.from, to) } : visit,
  ),
});

const replaced = (record: CopierRecord, before: UnbookedPages, after: UnbookedPages): CopierRecord => ({
  ...record,
  unbooked: record.unbooked.map((each) => (each === before ? after : each)),
});
