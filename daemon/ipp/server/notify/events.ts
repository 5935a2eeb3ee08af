// Converts changes in the print service to IPP events for subscribers (RFC 3995 §5.3.3.4).
import type { QueueName } from "#domain/ids.ts";
import { isEnded } from "#domain/jobs/job-phase.ts";
import type { Queue } from "#domain/printers/printing.ts";
import type { Clock } from "#runtime/clock.ts";
import type { JobView, PrintService, ServiceEvent } from "../print-service-interface.ts";
import { getQueueOffer, type QueueOffer } from "../queue-capabilities.ts";
import type { QueueCount } from "../queue-counts.ts";
import { computeQueueState, type QueueState } from "../queue-state.ts";

export const eventNames = [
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
export type EventName = (typeof eventNames)[number];

export interface QueueEvent {
  /** When the event happened, in ms since 1970. */
  readonly at: number;
  readonly queue: QueueName;
  /**
   * The IPP event names that apply to this event, most specific first. A subscriber is notified only once,
   * under the first of these names that it subscribed to.
   */
  readonly events: readonly EventName[];
  readonly printerState: QueueState;
  readonly job?: JobView;
}

export interface QueueEventsDeps {
  readonly service: Pick<PrintService, "box" | "query" | "conditions" | "find" | "follow" | "list" | "reads">;
  readonly clock: Pick<Clock, "now">;
  readonly jobsOf: (queue: QueueName) => QueueCount;
  readonly onEvent: (queueEvent: QueueEvent) => void;
}

interface KnownQueue {
  readonly offer: QueueOffer;
  readonly printerState: QueueState;
  readonly stateAt: number;
  readonly configAt: number;
}

/** Follows the print service, and reports each change of a job or a queue as an event. */
export class QueueEvents {
  readonly #deps: QueueEventsDeps;
  readonly #startedAt: number;
  readonly #queues = new Map<QueueName, KnownQueue>();
  /** Each job as last reported; undefined while there are no subscribers. */
  #jobs: Map<number, JobView> | undefined;
  readonly #unfollow: () => void;

  constructor(deps: QueueEventsDeps) {
    this.#deps = deps;
    this.#startedAt = deps.clock.now();
    this.#unfollow = deps.service.follow((event) => this.#onServiceEvent(event));
  }

  close(): void {
    this.#unfollow();
  }

  /**
   * Turns the detection of job changes on or off. It compares each job with its previous state, and is on
   * only while some IPP client has a subscription.
   */
  listen(isEnabled: boolean): void {
    if (!isEnabled) this.#jobs = undefined;
    else
      this.#jobs ??= new Map(
        this.#deps.service
          .list({ ended: false })
          .filter(({ job }) => job.spoolBox === this.#deps.service.box)
          .map((view) => [view.job.number, view]),
      );
  }

  /** When the queue's state and configuration last changed, in ms since 1970. */
  changes(queue: QueueName): Pick<KnownQueue, "stateAt" | "configAt"> {
    return this.#queues.get(queue) ?? { stateAt: this.#startedAt, configAt: this.#startedAt };
  }

  /**
   * Checks a queue, and optionally one job, for changes right now. Waiting for the change to be noticed would
   * not do: a queue's jobs are counted only once a second, and the print service does not emit an event for
   * every job.
   */
  checkNow(queue: Queue, job?: number): void {
    this.#checkQueue(queue);
    if (job !== undefined) this.#checkJob(job);
  }

  /** Tells subscribers from before the restart that they may have missed events. */
  announceRestart(): void {
    const { service, clock, onEvent } = this.#deps;
    for (const queue of service.query({ name: "queues" })) {
      this.#checkQueue(queue);
      const known = this.#queues.get(queue.name);
      if (known)
        onEvent({
          at: clock.now(),
          queue: queue.name,
          events: ["printer-restarted", "printer-state-changed"],
          printerState: known.printerState,
        });
    }
  }

  #onServiceEvent(event: ServiceEvent): void {
    if (event.kind === "job") return this.#checkJob(event.number);
    for (const queue of this.#deps.service.query({ name: "queues" })) this.#checkQueue(queue);
  }

  #checkQueue(queue: Queue): void {
    const { service, clock, jobsOf, onEvent } = this.#deps;
    const offer = getQueueOffer(queue, service);
    const printerState = computeQueueState(queue, service.conditions(queue), jobsOf(queue.name).processing);
    const before = this.#queues.get(queue.name);
    const at = clock.now();
    const isUnchanged =
      before &&
      before.printerState.state === printerState.state &&
      before.printerState.reasons.join() === printerState.reasons.join();
    const [stateAt, configAt] = before
      ? [isUnchanged ? before.stateAt : at, before.offer === offer ? before.configAt : at]
      : [this.#startedAt, this.#startedAt];
    this.#queues.set(queue.name, { offer, printerState, stateAt, configAt });
    if (!before) return;
    const baseEvent = { at, queue: queue.name, printerState };
    if (!isUnchanged)
      onEvent({
        ...baseEvent,
        events: [
          ...(printerState.state === "stopped" ? (["printer-stopped"] as const) : []),
          "printer-state-changed",
        ],
      });
    if (before.offer !== offer) onEvent({ ...baseEvent, events: ["printer-config-changed"] });
  }

  #checkJob(number: number): void {
    const jobs = this.#jobs;
    const view = jobs && this.#deps.service.find(number);
    if (!jobs || !view) return;
    const before = jobs.get(number);
    const jobEvents = diffJobEvents(before, view);
    if (isEnded(view.state)) jobs.delete(number);
    else jobs.set(number, view);
    const queue = this.#deps.service.query({ name: "queue", queue: view.job.queue });
    if (jobEvents.length === 0 || !queue) return;
    const printerState = computeQueueState(
      queue,
      this.#deps.service.conditions(queue),
      view.state === "processing",
    );
    this.#deps.onEvent({
      at: this.#deps.clock.now(),
      queue: queue.name,
      events: jobEvents,
      printerState,
      job: view,
    });
  }
}

function diffJobEvents(before: JobView | undefined, current: JobView): readonly EventName[] {
  if (before?.state === current.state) {
    const isUnchanged =
      before.job.title === current.job.title &&
      JSON.stringify(before.job.ticket) === JSON.stringify(current.job.ticket);
    return isUnchanged ? [] : ["job-config-changed"];
  }
  // An ended job that is no longer tracked has already been reported.
  if (isEnded(current.state)) return before === undefined ? [] : ["job-completed", "job-state-changed"];
  if (before === undefined) return ["job-created", "job-state-changed"];
  return [...(current.state === "processing-stopped" ? (["job-stopped"] as const) : []), "job-state-changed"];
}
