// Subscriptions and their notifications until they are fetched (RFC 3995, RFC 3996). Those are kept in memory: after a restart the numbers
// show the gap.
import type { QueueName } from "../../../domain/ids.ts";
import { isEnded } from "../../../domain/job.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { type Caller, type KnownCaller, mayTouchAs } from "../caller.ts";
import type { EventName, QueueEvent } from "./events.ts";
import type { SubscriptionStorage, StoredSubscription } from "./subscription-file.ts";

export interface SubscriptionRequest {
  readonly queue: QueueName;
  /** Job of the subscription, with which it ends. */
  readonly job?: number;
  readonly events: readonly EventName[];
  /** Seconds; undefined: the usual. */
  readonly lease?: number;
  readonly language: string;
  /** Given back with each event, as it came. */
  readonly userData?: Uint8Array;
  readonly userAgent?: string;
}

export interface Notice {
  readonly sequence: number;
  readonly event: EventName;
  readonly queueEvent: QueueEvent;
  /** Monotonic ms. */
  readonly until: number;
}

export interface Subscription extends SubscriptionRequest {
  readonly id: number;
  readonly by: Caller;
  /** Seconds; 0 for those of a job. */
  readonly granted: number;
  /** Monotonic ms. */
  readonly endsAt: number;
  readonly sequence: number;
  readonly notices: readonly Notice[];
}

/** Seconds. A client that went away is forgotten within the day it was last heard; one that is there renews. */
export const leases = { least: 60, usual: 3_600, most: 86_400 } as const;
/** Seconds a subscription of a job lasts at most: longer than any job waits. */
const longestJob = 30 * 86_400;
/** Seconds an event is kept for clients that poll. */
export const eventLife = 300;
/** Limit for one address: a print server has one for each queue. */
const mostEach = 50;
const mostInAll = 1_000;
/** Limit of notifications: old ones make room for new ones, and the numbers show the gap. */
const mostNotices = 64;
/** Numbers of events that are written down ahead: so many are heard without a write. */
const ahead = 500;

type MutableSubscription = { -readonly [K in keyof Subscription]: Subscription[K] } & { notices: Notice[] };

/** The subscriptions of a box, each with its lease and its waiting notifications. */
export class Subscriptions {
  readonly #clock: Pick<Clock, "now" | "monotonic">;
  readonly #service: KnownCaller;
  readonly #kept = new Map<number, MutableSubscription>();
  readonly #keeping: SubscriptionStorage | undefined;
  #next: number;

  constructor(clock: Pick<Clock, "now" | "monotonic">, service: KnownCaller, keeping?: SubscriptionStorage) {
    this.#clock = clock;
    this.#service = service;
    this.#keeping = keeping;
    for (const each of keeping?.earlier ?? []) {
      const { endsAt, userData, ...same } = each;
      // A clock that was set makes no lease longer.
      const left = Math.min(each.granted || longestJob, (endsAt - clock.now()) / 1000);
      const data = userData === undefined ? {} : { userData: Buffer.from(userData, "base64") };
      this.#kept.set(each.id, { ...same, ...data, endsAt: this.#after(left), notices: [] });
    }
    // Seconds since 1970: no number of an earlier life is given again.
    this.#next = Math.max(Math.floor(clock.now() / 1000), ...[...this.#kept.keys()].map((id) => id + 1));
    if (this.#kept.size > 0) this.#keep();
  }

  get any(): boolean {
    this.#forget();
    return this.#kept.size > 0;
  }

  /** undefined: too many, of this address or in all. */
  add(by: Caller, wish: SubscriptionRequest): Subscription | undefined {
    this.#forget();
    const own = [...this.#kept.values()].filter((each) => each.by.address === by.address);
    if (own.length >= mostEach || this.#kept.size >= mostInAll) return undefined;
    const granted = wish.job === undefined ? grant(wish.lease) : 0;
    const endsAt = this.#after(wish.job === undefined ? granted : longestJob);
    const kept: MutableSubscription = {
      ...wish,
      id: this.#next++,
      by,
      granted,
      endsAt,
      sequence: 0,
      notices: [],
    };
    this.#kept.set(kept.id, kept);
    this.#keep();
    return kept;
  }

  /** Subscription of this subscriber; those of others are hidden. */
  find(by: Caller, id: number): Subscription | undefined {
    this.#forget();
    const kept = this.#kept.get(id);
    return kept && isSame(kept.by, by) ? kept : undefined;
  }

  list(by: Caller, queue: QueueName, job?: number): readonly Subscription[] {
    this.#forget();
    return [...this.#kept.values()].filter(
      (each) => isSame(each.by, by) && each.queue === queue && each.job === job,
    );
  }

  renew({ id }: Subscription, lease: number | undefined): number {
    const kept = this.#kept.get(id);
    const granted = grant(lease);
    if (kept) Object.assign(kept, { granted, endsAt: this.#after(granted) });
    this.#keep();
    return granted;
  }

  cancel({ id }: Subscription): void {
    this.#kept.delete(id);
    this.#keep();
  }

  /** To each who asked for it, and may know of the job it is about. */
  tell(queueEvent: QueueEvent): void {
    const { queue, job, events } = queueEvent;
    this.#forget();
    for (const kept of this.#kept.values()) {
      if (kept.queue !== queue || (kept.job !== undefined && kept.job !== job?.job.number)) continue;
      if (job && !mayTouchAs(kept.by, job.job, this.#service)) continue;
      const event = events.find((each) => kept.events.includes(each));
      if (event !== undefined)
        kept.notices.push({ sequence: ++kept.sequence, event, queueEvent, until: this.#after(eventLife) });
      if (kept.notices.length > mostNotices) kept.notices.shift();
      const isLast = kept.job !== undefined && job !== undefined && isEnded(job.state);
      if (isLast) kept.endsAt = this.#after(eventLife);
      if (isLast || (event !== undefined && kept.sequence % ahead === 0)) this.#keep();
    }
  }

  #after(seconds: number): number {
    return this.#clock.monotonic() + seconds * 1000;
  }

  #keep(): void {
    this.#keeping?.save(() => [...this.#kept.values()].map((each) => this.#lasting(each)));
  }

  #lasting({ notices: _, userData, endsAt, sequence, ...same }: MutableSubscription): StoredSubscription {
    return {
      ...same,
      events: [...same.events],
      ...(userData === undefined ? {} : { userData: Buffer.from(userData).toString("base64") }),
      endsAt: this.#clock.now() + endsAt - this.#clock.monotonic(),
      sequence: sequence + 2 * ahead,
    };
  }

  #forget(): void {
    const now = this.#clock.monotonic();
    for (const kept of this.#kept.values()) {
      if (kept.endsAt <= now) this.cancel(kept);
      else if ((kept.notices[0]?.until ?? now) < now)
        kept.notices = kept.notices.filter(({ until }) => until >= now);
    }
  }
}

/** 0 asks for an endless lease, which is never granted. */
const grant = (lease: number = leases.usual): number =>
  lease === 0 ? leases.most : Math.min(leases.most, Math.max(leases.least, lease));

const isSame = (a: Caller, b: Caller): boolean =>
  a.user !== undefined || b.user !== undefined
    ? a.user === b.user
    : a.address === b.address && a.named === b.named;
