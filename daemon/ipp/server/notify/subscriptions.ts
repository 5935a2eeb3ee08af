// Holds subscriptions and their notifications until clients fetch them (RFC 3995, RFC 3996). Notifications
// live only in memory; after a restart, a gap in the sequence numbers shows that some may be lost.
import type { QueueName } from "#domain/ids.ts";
import { isEnded } from "#domain/jobs/job-phase.ts";
import type { Clock } from "#runtime/clock.ts";
import { type Caller, type CallerLookup, isAddressOnHold, mayCallerAccessJob } from "../caller-job-access.ts";
import type { EventName, QueueEvent } from "./events.ts";
import type { StoredSubscription, SubscriptionStorage } from "./subscription-file.ts";

export interface SubscriptionRequest {
  readonly queue: QueueName;
  /** The number of the job subscribed to, if any. The subscription ends with that job. */
  readonly job?: number;
  readonly events: readonly EventName[];
  /** Requested lease in seconds; undefined for the default. */
  readonly lease?: number;
  readonly language: string;
  /** The client's `notify-user-data`, echoed unchanged with each event. */
  readonly userData?: Uint8Array;
  readonly userAgent?: string;
}

export interface EventNotification {
  readonly sequence: number;
  readonly event: EventName;
  readonly queueEvent: QueueEvent;
  /** When the notification expires, in ms on the monotonic clock. */
  readonly until: number;
}

export interface Subscription extends SubscriptionRequest {
  readonly id: number;
  readonly by: Caller;
  /** The granted lease in seconds; 0 for a subscription to a job. */
  readonly granted: number;
  /** When the subscription expires, in ms on the monotonic clock. */
  readonly endsAt: number;
  readonly sequence: number;
  readonly notices: readonly EventNotification[];
}

/** Minimum, default and maximum lease in seconds. A client that stops renewing is forgotten within a day. */
export const leaseSeconds = { min: 60, usual: 3_600, max: 86_400 } as const;
/** Maximum lifetime of a subscription to a job: longer than any job is held. */
const maxJobSubscriptionSeconds = 30 * 86_400;
/** How many seconds an event is kept for clients that poll. */
export const eventLifeSeconds = 300;
/** Limit per client address. A print server needs one subscription for each queue. */
const maxSubscriptionsPerAddress = 50;
const maxSubscriptions = 1_000;
/**
 * The most notifications kept for one subscription. Beyond that the oldest are dropped, which the client sees
 * as a gap in the sequence numbers.
 */
const maxNotifications = 64;
/**
 * How many notification sequence numbers are reserved on disk in advance. The subscription file is thus
 * written only once per this many events.
 */
const sequenceReserve = 500;

type MutableSubscription = { -readonly [K in keyof Subscription]: Subscription[K] } & {
  notices: EventNotification[];
};

/** The subscriptions of a box, each with its lease and its waiting notifications. */
export class Subscriptions {
  readonly #clock: Pick<Clock, "now" | "monotonic">;
  readonly #service: CallerLookup;
  readonly #subscriptions = new Map<number, MutableSubscription>();
  readonly #storage: SubscriptionStorage | undefined;
  #nextId: number;

  constructor(clock: Pick<Clock, "now" | "monotonic">, service: CallerLookup, storage?: SubscriptionStorage) {
    this.#clock = clock;
    this.#service = service;
    this.#storage = storage;
    for (const each of storage?.earlier ?? []) {
      const { endsAt, userData, ...rest } = each;
      // Cap at the granted lease, so that setting the clock back cannot extend it.
      const secondsLeft = Math.min(each.granted || maxJobSubscriptionSeconds, (endsAt - clock.now()) / 1000);
      const data = userData === undefined ? {} : { userData: Buffer.from(userData, "base64") };
      this.#subscriptions.set(each.id, {
        ...rest,
        ...data,
        endsAt: this.#deadlineAfter(secondsLeft),
        notices: [],
      });
    }
    // Start ids at the current Unix time, so that ids from before a restart are not reused.
    this.#nextId = Math.max(
      Math.floor(clock.now() / 1000),
      ...[...this.#subscriptions.keys()].map((id) => id + 1),
    );
    if (this.#subscriptions.size > 0) this.#save();
  }

  get any(): boolean {
    this.#removeExpired();
    return this.#subscriptions.size > 0;
  }

  /** Adds a subscription. Returns undefined if the limit per address or the total limit is reached. */
  add(caller: Caller, request: SubscriptionRequest): Subscription | undefined {
    this.#removeExpired();
    const own = [...this.#subscriptions.values()].filter((each) => each.by.address === caller.address);
    if (own.length >= maxSubscriptionsPerAddress || this.#subscriptions.size >= maxSubscriptions)
      return undefined;
    const granted = request.job === undefined ? clampLease(request.lease) : 0;
    const endsAt = this.#deadlineAfter(request.job === undefined ? granted : maxJobSubscriptionSeconds);
    const subscription: MutableSubscription = {
      ...request,
      id: this.#nextId++,
      by: caller,
      granted,
      endsAt,
      sequence: 0,
      notices: [],
    };
    this.#subscriptions.set(subscription.id, subscription);
    this.#save();
    return subscription;
  }

  /** Finds a subscription by id, but only if it belongs to this caller. */
  find(caller: Caller, id: number): Subscription | undefined {
    this.#removeExpired();
    const subscription = this.#subscriptions.get(id);
    return subscription && this.#belongsTo(subscription, caller) ? subscription : undefined;
  }

  #belongsTo({ by }: Subscription, caller: Caller): boolean {
    if (!isSameCaller(by, caller)) return false;
    return by.tokenHash === caller.tokenHash || !isAddressOnHold(caller, this.#service);
  }

  list(caller: Caller, queue: QueueName, job?: number): readonly Subscription[] {
    this.#removeExpired();
    return [...this.#subscriptions.values()].filter(
      (each) => this.#belongsTo(each, caller) && each.queue === queue && each.job === job,
    );
  }

  renew({ id }: Subscription, lease: number | undefined): number {
    const subscription = this.#subscriptions.get(id);
    const granted = clampLease(lease);
    if (subscription) Object.assign(subscription, { granted, endsAt: this.#deadlineAfter(granted) });
    this.#save();
    return granted;
  }

  cancel({ id }: Subscription): void {
    this.#subscriptions.delete(id);
    this.#save();
  }

  /** Cancels the subscriptions that were made under an erased user's login. */
  forgetLogins(isErased: (login: string) => boolean): void {
    for (const subscription of this.#subscriptions.values())
      if (isErased(subscription.by.named)) this.cancel(subscription);
  }

  /** Queues the event for every subscriber to its job, and for those to its queue who may access the job. */
  publish(queueEvent: QueueEvent): void {
    const { queue, job: view, events } = queueEvent;
    this.#removeExpired();
    for (const subscription of this.#subscriptions.values()) {
      if (
        subscription.queue !== queue ||
        (subscription.job !== undefined && subscription.job !== view?.job.number)
      )
        continue;
      // A subscriber to one job learns of its end even after losing access to it, but then without details.
      const isToQueue = subscription.job === undefined;
      if (view && isToQueue && !mayCallerAccessJob(subscription.by, view.job, this.#service)) continue;
      const event = events.find((each) => subscription.events.includes(each));
      if (event !== undefined)
        subscription.notices.push({
          sequence: ++subscription.sequence,
          event,
          queueEvent,
          until: this.#deadlineAfter(eventLifeSeconds),
        });
      if (subscription.notices.length > maxNotifications) subscription.notices.shift();
      const isLast = subscription.job !== undefined && view !== undefined && isEnded(view.state);
      if (isLast) subscription.endsAt = this.#deadlineAfter(eventLifeSeconds);
      if (isLast || (event !== undefined && subscription.sequence % sequenceReserve === 0)) this.#save();
    }
  }

  #deadlineAfter(seconds: number): number {
    return this.#clock.monotonic() + seconds * 1000;
  }

  #save(): void {
    this.#storage?.save(() => [...this.#subscriptions.values()].map((each) => this.#toStored(each)));
  }

  #toStored({ notices: _, userData, endsAt, sequence, ...rest }: MutableSubscription): StoredSubscription {
    return {
      ...rest,
      events: [...rest.events],
      ...(userData === undefined ? {} : { userData: Buffer.from(userData).toString("base64") }),
      endsAt: this.#clock.now() + endsAt - this.#clock.monotonic(),
      sequence: sequence + 2 * sequenceReserve,
    };
  }

  #removeExpired(): void {
    const now = this.#clock.monotonic();
    for (const subscription of this.#subscriptions.values()) {
      if (subscription.endsAt <= now) this.cancel(subscription);
      else if ((subscription.notices[0]?.until ?? now) < now)
        subscription.notices = subscription.notices.filter(({ until }) => until >= now);
    }
  }
}

/** Clamps a requested lease to the limits. 0 asks for an endless lease and gets the maximum. */
const clampLease = (lease: number = leaseSeconds.usual): number =>
  lease === 0 ? leaseSeconds.max : Math.min(leaseSeconds.max, Math.max(leaseSeconds.min, lease));

const isSameCaller = (a: Caller, b: Caller): boolean =>
  a.user !== undefined || b.user !== undefined
    ? a.user === b.user
    : a.address === b.address && a.named === b.named;
