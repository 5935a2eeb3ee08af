// Sends the journal to the cluster: as soon as a voter answers, in order, some entries in each command. During an outage this request is
// also how its end is noticed.
import type { BoxId } from "../domain/ids.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import { isFault } from "../runtime/faults.ts";
import type { Log } from "../runtime/log.ts";
import type { DrainPosition, JournalEntry, JournalFact } from "../state/journal.ts";
import type { Online } from "./copy.ts";
import type { Holdings } from "./holdings.ts";
import type { Journal } from "./journal.ts";

export interface JournalDrainParts {
  readonly box: BoxId;
  readonly online: Online;
  readonly journal: Journal<JournalFact, Holdings>;
  readonly clock: Clock;
  readonly log: Log;
  /** The link was lost, or everything is booked, or the journal is in quarantine. */
  readonly turned: () => void;
}

/** Entries of one command: each writes up to a dozen keys, of 512 that a transaction takes. */
const mostEntries = 32;
/** Limit of one command, in UTF-16 units; an entry with a long document alone has up to 130 000. */
const mostLength = 200_000;
/** Intervals for trying again while no voter answers. */
const askAgainMs = { least: 250, most: 2_000 } as const;
/** Time after which the journal counts as stuck: a voter answers but books nothing, because it is older or has a defect. */
const stuckMs = 10_000;

/** The queue of journal entries that the cluster has not booked yet, and the loop that sends them. */
export class JournalDrain {
  readonly #parts: JournalDrainParts;
  /** Booked, as the cluster says. */
  #drained: number;
  /** Entries behind that. */
  #queue: JournalEntry[] = [];
  #most = mostEntries;
  #linked = true;
  #running = false;
  #stop = new AbortController();
  #waiting: { readonly sequence: number; readonly resolve: (reached: boolean) => void }[] = [];

  constructor(parts: JournalDrainParts, drained: number) {
    this.#parts = parts;
    this.#drained = drained;
  }

  /** A voter answers. */
  get linked(): boolean {
    return this.#linked;
  }

  get undrained(): number {
    return this.#parts.journal.last.sequence - this.#drained;
  }

  /** Adds entries that were written. */
  add(entries: readonly JournalEntry[]): void {
    this.#queue.push(...entries);
    this.wake();
  }

  /** Notes that no voter answered a command. */
  noteLinkLost(): void {
    if (this.#linked) {
      this.#linked = false;
      for (const { resolve } of this.#waiting.splice(0)) resolve(false);
      this.#parts.turned();
    }
    this.wake();
  }

  /** Waits until everything up to this entry is booked: true once it is, false where the connection is lost first or the time is over. */
  waitUntilBooked(sequence: number, withinMs: number): Promise<boolean> {
    if (this.#drained >= sequence) return Promise.resolve(true);
    if (!this.#linked || this.#stop.signal.aborted) return Promise.resolve(false);
    return new Promise((resolve) => {
      const cancel = this.#parts.clock.after(withinMs, () => resolve(false));
      const done = (reached: boolean): void => {
        cancel();
        resolve(reached);
      };
      this.#waiting.push({ sequence, resolve: done });
    });
  }

  /** Asks how far the cluster is, too: a copied or restored disk is known by that. */
  wake(asking = false): void {
    if (this.#running || this.#stop.signal.aborted) return;
    this.#running = true;
    void this.#run(asking);
  }

  /** The journal begins anew behind this entry. */
  renew(drained: number): void {
    this.#drained = drained;
    this.#queue = [];
    this.wake(true);
  }

  close(): void {
    this.#stop.abort();
    for (const { resolve } of this.#waiting.splice(0)) resolve(false);
  }

  async #run(asking: boolean): Promise<void> {
    const { journal, clock, log } = this.#parts;
    let again: number = askAgainMs.least;
    let mustAsk = asking;
    while (
      !this.#stop.signal.aborted &&
      !journal.quarantine &&
      (mustAsk || !this.#linked || this.undrained > 0)
    ) {
      let pauseMs = 0;
      try {
        pauseMs = await this.#step();
        mustAsk = false;
        again = askAgainMs.least;
      } catch (error) {
        if (isFault(error, "store-unavailable") || isFault(error, "store-ambiguous")) {
          this.noteLinkLost();
          pauseMs = again;
          again = Math.min(again * 2, askAgainMs.most);
        } else {
          log.error("what was done while cut off could not be booked", { error, entries: this.#most });
          pauseMs = this.#most > 1 ? 0 : stuckMs;
          this.#most = Math.ceil(this.#most / 4);
        }
      }
      if (pauseMs > 0) await clock.sleep(pauseMs, this.#stop.signal).catch(() => undefined);
    }
    this.#running = false;
    if (journal.quarantine) for (const { resolve } of this.#waiting.splice(0)) resolve(false);
    this.#parts.turned();
  }

  /** Asks once. Answers how long to wait before the next time. */
  async #step(): Promise<number> {
    const { online, box } = this.#parts;
    const entries = await this.#next();
    const by = { kind: "box", name: box } as const;
    const { outcome } = await online({ name: "drain", by, box, entries });
    this.#linked = true;
    if (isRefusal(outcome)) return this.#refused(outcome);
    const before = this.#drained;
    await this.#heard(outcome as DrainPosition);
    if (this.#drained > before) this.#most = Math.min(this.#most * 2, mostEntries);
    return entries.length > 0 && this.#drained === before ? stuckMs : 0;
  }

  async #heard({ drained, head }: DrainPosition): Promise<void> {
    const { journal } = this.#parts;
    await journal.heard({ sequence: drained, hash: head });
    if (journal.quarantine) return;
    this.#drained = drained;
    if (this.#queue[0] && this.#queue[0].sequence <= drained)
      this.#queue = this.#queue.filter(({ sequence }) => sequence > drained);
    if (this.undrained === 0) this.#parts.turned();
    const reached = this.#waiting.filter(({ sequence }) => sequence <= drained);
    this.#waiting = this.#waiting.filter(({ sequence }) => sequence > drained);
    for (const { resolve } of reached) resolve(true);
  }

  async #refused({ refused }: Refusal): Promise<number> {
    const { online, box, log } = this.#parts;
    log.warn("what was done while cut off is not booked", { refused });
    if (refused !== "journal-forked") return stuckMs;
    const by = { kind: "box", name: box } as const;
    const { outcome } = await online({ name: "drain", by, box, entries: [] });
    if (!isRefusal(outcome)) await this.#heard(outcome as DrainPosition);
    return askAgainMs.least;
  }

  /** The next entries; from the disk where a restored cluster asks for those it had before. */
  async #next(): Promise<readonly JournalEntry[]> {
    if (this.undrained > 0 && this.#queue[0]?.sequence !== this.#drained + 1) {
      const read: JournalEntry[] = [];
      for await (const entries of this.#parts.journal.entries(this.#drained)) read.push(...entries);
      this.#queue = read;
    }
    const entries: JournalEntry[] = [];
    let length = 0;
    for (const entry of this.#queue) {
      length += JSON.stringify(entry).length;
      if (entries.length > 0 && (entries.length >= this.#most || length > mostLength)) break;
      entries.push(entry);
    }
    return entries;
  }
}
