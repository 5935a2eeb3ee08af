// Turns the box's own news into IPP's events (RFC 3995 §5.3.3.4), for subscribers.
import type { QueueName } from "../../../domain/ids.ts";
import { isEnded } from "../../../domain/job.ts";
import type { Queue } from "../../../domain/printing.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { JobView, ServiceEvent, PrintService } from "../print-service.ts";
import { type QueueOffer, offerOf } from "../queue-offer.ts";
import type { QueueCount } from "../queue-counts.ts";
import { type QueueState, queueState } from "../queue-state.ts";

export const events = [
  "job-created",
  "job-completed",
  "job-stopped",
  "job-state-changed",
  "job-config-changed",
  "printer-restarted",
  "printer-stopped",
  "printer-state-changed",
  "printer-config-changed",
] as const;
export type EventName = (typeof events)[number];

export interface QueueEvent {
  /** ms since 1970. */
  readonly at: number;
  readonly queue: QueueName;
  /** Names of the event, most telling first: a subscriber hears of it once, by the first of these it asked for. */
  readonly events: readonly EventName[];
  readonly printerState: QueueState;
  readonly job?: JobView;
}

export interface QueueEventsParts {
  readonly service: Pick<PrintService, "query" | "conditions" | "find" | "follow" | "list" | "reads">;
  readonly clock: Pick<Clock, "now">;
  readonly jobsOf: (queue: QueueName) => QueueCount;
  readonly tell: (queueEvent: QueueEvent) => void;
}

interface KnownQueue {
  readonly offer: QueueOffer;
  readonly printerState: QueueState;
  readonly stateAt: number;
  readonly configAt: number;
}

/** Follows the print service, and reports each change of a job or a queue as an event. */
export class QueueEvents {
  readonly #parts: QueueEventsParts;
  readonly #since: number;
  readonly #queues = new Map<QueueName, KnownQueue>();
  /** Jobs as they were last reported; only while there are subscribers. */
  #jobs: Map<number, JobView> | undefined;
  readonly #unfollow: () => void;

  constructor(parts: QueueEventsParts) {
    this.#parts = parts;
    this.#since = parts.clock.now();
    this.#unfollow = parts.service.follow((news) => this.#heard(news));
  }

  close(): void {
    this.#unfollow();
  }

  /** Jobs are compared with their former state only while there are subscribers. */
  listen(wanted: boolean): void {
    if (!wanted) this.#jobs = undefined;
    else
      this.#jobs ??= new Map(
        this.#parts.service.list({ ended: false }).map((view) => [view.job.number, view]),
      );
  }

  /** Since when a queue is as it is, ms since 1970. */
  changes(queue: QueueName): Pick<KnownQueue, "stateAt" | "configAt"> {
    return this.#queues.get(queue) ?? { stateAt: this.#since, configAt: this.#since };
  }

  /** Looks at a queue, and at one job, now: whether a queue has jobs is counted once a second, and not every job leaves news. */
  checkNow(queue: Queue, job?: number): void {
    this.#lookAtQueue(queue);
    if (job !== undefined) this.#lookAtJob(job);
  }

  /** Tells subscribers from before the restart that they may have missed events. */
  announceRestart(): void {
    const { service, clock, tell } = this.#parts;
    for (const queue of service.query({ name: "queues" })) {
      this.#lookAtQueue(queue);
      const known = this.#queues.get(queue.name);
      if (known)
        tell({
          at: clock.now(),
          queue: queue.name,
          events: ["printer-restarted", "printer-state-changed"],
          printerState: known.printerState,
        });
    }
  }

  #heard(news: ServiceEvent): void {
    if (news.kind === "job") return this.#lookAtJob(news.number);
    for (const queue of this.#parts.service.query({ name: "queues" })) this.#lookAtQueue(queue);
  }

  #lookAtQueue(queue: Queue): void {
    const { service, clock, jobsOf, tell } = this.#parts;
    const offer = offerOf(queue, service);
    const printerState = queueState(queue, service.conditions(queue), jobsOf(queue.name).processing);
    const before = this.#queues.get(queue.name);
    const at = clock.now();
    const same =
      before &&
      before.printerState.state === printerState.state &&
      before.printerState.reasons.join() === printerState.reasons.join();
    const [stateAt, configAt] = before
      ? [same ? before.stateAt : at, before.offer === offer ? before.configAt : at]
      : [this.#since, this.#since];
    this.#queues.set(queue.name, { offer, printerState, stateAt, configAt });
    if (!before) return;
    const what = { at, queue: queue.name, printerState };
    if (!same)
      tell({
        ...what,
        events: [
          ...(printerState.state === "stopped" ? (["printer-stopped"] as const) : []),
          "printer-state-changed",
        ],
      });
    if (before.offer !== offer) tell({ ...what, events: ["printer-config-changed"] });
  }

  #lookAtJob(number: number): void {
    const jobs = this.#jobs;
    const job = jobs && this.#parts.service.find(number);
    if (!jobs || !job) return;
    const before = jobs.get(number);
    const named = eventsOf(before, job);
    if (isEnded(job.state)) jobs.delete(number);
    else jobs.set(number, job);
    const queue = this.#parts.service.query({ name: "queue", queue: job.job.queue });
    if (named.length === 0 || !queue) return;
    const printerState = queueState(queue, this.#parts.service.conditions(queue), job.state === "processing");
    this.#parts.tell({ at: this.#parts.clock.now(), queue: queue.name, events: named, printerState, job });
  }
}

function eventsOf(before: JobView | undefined, now: JobView): readonly EventName[] {
  if (before?.state === now.state) {
    const same =
      before.job.title === now.job.title &&
      JSON.stringify(before.job.ticket) === JSON.stringify(now.job.ticket);
    return same ? [] : ["job-config-changed"];
  }
  // The end of a job that is not known any more was reported before.
  if (isEnded(now.state)) return before === undefined ? [] : ["job-completed", "job-state-changed"];
  if (before === undefined) return ["job-created", "job-state-changed"];
  return [...(now.state === "processing-stopped" ? (["job-stopped"] as const) : []), "job-state-changed"];
}
