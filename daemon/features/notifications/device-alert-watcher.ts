// Watches this box's printers and the other boxes. Records an alert in the ledger when one of them has
// stopped, needs a supply such as toner, or does not answer.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { defined } from "#domain/defined.ts";
import type { CommandId } from "#domain/ids.ts";
import {
  type Alert,
  type AlertDevice,
  type AlertFacts,
  derivePrinterAlerts,
  isSameAlert,
} from "#domain/reports/alert.ts";
import { isFault } from "#runtime/faults.ts";
import { replaceFile } from "#runtime/files.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { uuidv7 } from "#runtime/random.ts";
import type { Command } from "#state/commands.ts";
import type { NotificationsContext } from "./service.ts";

/** Polling interval. An alert is recorded once two polls have seen it. */
const pollIntervalMs = 10_000;
/**
 * An alert's cause must be gone for this long before the alert is recorded as ended. A printer that keeps
 * failing and recovering then adds few ledger rows.
 */
const clearAfterMs = 5 * 60_000;
/** The most alert reports that this box queues while it cannot reach the cluster. */
const maxQueuedReports = 1_000;
/**
 * How often the box writes its heartbeat file, which shows at the next start how long the box was off.
 * `minDowntimeMs` is the shortest downtime that is reported.
 */
const heartbeatIntervalMs = 10 * 60_000;
const minDowntimeMs = 15 * 60_000;

interface SeenAlert {
  readonly facts: AlertFacts;
  /** When the alert was first seen, by the monotonic clock. */
  readonly from: number;
  /** When the alert began in ms since 1970, if another source knows that. */
  readonly since?: number;
  isReported: boolean;
  goneAt?: number | undefined;
}

interface DeviceState {
  readonly device: AlertDevice;
  readonly alerts: readonly (AlertFacts & Partial<Pick<Alert, "since">>)[];
}

const keyOf = ({ kind, name }: AlertDevice): string => `${kind} ${name}`;

/** Tracks the alerts that this box sees, and records in the replicated state when each begins and ends. */
export class AlertWatch {
  readonly #deps: NotificationsContext;
  readonly #tracked = new Map<string, SeenAlert[]>();
  readonly #waiting: Command<"report-alert">[] = [];
  /** When this box last ran before its start, in ms since 1970. */
  lastAliveAt: number | undefined;

  constructor(context: NotificationsContext) {
    this.#deps = context;
  }

  async poll(): Promise<void> {
    const now = await this.#devices();
    for (const state of now) this.#compare(state);
    await this.#send();
  }

  /** Reports a period in which this box was off, unless another box already recorded it. */
  async reportOff(since: number, until: number): Promise<void> {
    const { box, books } = this.#deps;
    const device = { kind: "box", name: box } as const;
    const { devices } = await books.deviceAlerts({ from: since, to: until, device }, until);
    if (devices.length === 0) this.#report(device, { cause: "offline" }, { since, until });
  }

  /**
   * Returns the printers and boxes whose condition this box knows. While this box is cut off from the
   * cluster, the other boxes are left out.
   */
  async #devices(): Promise<readonly DeviceState[]> {
    const { accounting, printers, cluster, cutOff, config } = this.#deps;
    const own = accounting.query({ name: "printers" }).flatMap(({ name, outOfService }) => {
      // Its alerts neither begin nor end, so that no mail calls a broken printer working again.
      const alerts = !outOfService && derivePrinterAlerts(printers.condition(name));
      return alerts ? [{ device: { kind: "printer", name } as const, alerts }] : [];
    });
    if (cutOff.since() !== undefined) return own;
    const { boxes } = await cluster.view(config.language);
    const others = boxes.filter(({ here, state }) => !here && state !== "removed");
    return [
      ...own,
      ...others.map(({ id, state, seenAt }) => ({
        device: { kind: "box", name: id } as const,
        alerts: state === "silent" ? [{ cause: "offline", ...defined({ since: seenAt }) } as const] : [],
      })),
    ];
  }

  #compare({ device, alerts }: DeviceState): void {
    const { clock } = this.#deps;
    const now = clock.monotonic();
    const wallTime = (at: number): number => Math.round(clock.now() - (now - at));
    const tracked = this.#tracked.get(keyOf(device)) ?? this.#recorded(device);
    for (const { since, ...facts } of alerts) {
      const known = tracked.find((each) => isSameAlert(each.facts, facts));
      if (known) known.goneAt = undefined;
      else tracked.push({ facts, from: now, isReported: false, ...defined({ since }) });
    }
    const remaining = tracked.filter((each) => {
      const { facts, from, since = wallTime(from) } = each;
      if (alerts.some((alert) => isSameAlert(alert, facts))) {
        if (!each.isReported && now > from) each.isReported = this.#report(device, facts, { since });
        return true;
      }
      if (!each.isReported) return false;
      each.goneAt ??= now;
      return (
        now - each.goneAt < clearAfterMs ||
        !this.#report(device, facts, { since, until: wallTime(each.goneAt) })
      );
    });
    this.#tracked.set(keyOf(device), remaining);
  }

  /** Returns the open alerts that this box reported before its restart. It has not seen them since it stopped. */
  #recorded(device: AlertDevice): SeenAlert[] {
    const { accounting, box, clock } = this.#deps;
    return accounting
      .query({ name: "open-alerts", device })
      .filter(({ boxes }) => boxes.includes(box))
      .map(({ boxes: _boxes, since, ...facts }) => ({
        facts,
        from: clock.monotonic(),
        since,
        isReported: true,
        goneAt: clock.monotonic() - Math.max(0, clock.now() - (this.lastAliveAt || clock.now())),
      }));
  }

  /** Queues a report. Returns false if the queue is full. */
  #report(device: AlertDevice, facts: AlertFacts, times: Pick<Alert, "since" | "until">): boolean {
    const { box, clock, random } = this.#deps;
    if (this.#waiting.length >= maxQueuedReports) return false;
    const id = `alert.${uuidv7(clock.now(), random)}` as CommandId;
    this.#waiting.push({
      name: "report-alert",
      by: { kind: "box", name: box },
      id,
      box,
      device,
      ...facts,
      ...times,
    });
    return true;
  }

  /**
   * Records the queued alert reports in the cluster's shared state, in order. They stay queued while this box
   * cannot reach the cluster.
   */
  async #send(): Promise<void> {
    for (let next = this.#waiting[0]; next !== undefined; next = this.#waiting[0]) {
      try {
        await this.#deps.accounting.execute(next);
      } catch (error) {
        if (isFault(error)) return;
        throw error;
      }
      this.#waiting.shift();
    }
  }
}

/** Polls for alerts. At startup, the heartbeat file shows how long this box was off. */
export function watchAlerts(context: NotificationsContext): { stop(): Promise<void> } {
  const { data, clock } = context;
  const watch = new AlertWatch(context);
  const file = join(data, "alive");
  const startedAt = clock.now();
  const lastHeartbeat = readFile(file, "utf8").then(Number, () => 0);
  const writeHeartbeat = async (): Promise<void> => {
    await lastHeartbeat;
    await replaceFile(file, String(clock.now()));
  };
  let isDowntimeReported = false;
  const reportDowntime = async (): Promise<void> => {
    const before = await lastHeartbeat;
    watch.lastAliveAt = before;
    if (before > 0 && startedAt - before >= minDowntimeMs) await watch.reportOff(before, startedAt);
    isDowntimeReported = true;
    await heartbeats.runNow();
  };
  const poll = async (): Promise<void> => {
    if (!isDowntimeReported) await reportDowntime();
    await watch.poll();
  };
  const polling = runEvery(pollIntervalMs, "alerts", poll, context);
  const heartbeats = runEvery(heartbeatIntervalMs, "alive", writeHeartbeat, context);
  return {
    stop: async () => {
      await Promise.all([polling.stop(), heartbeats.stop()]);
      await writeHeartbeat();
    },
  };
}
