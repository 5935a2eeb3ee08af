// Watches this box's printers and the other boxes, and records in the ledger when one has stopped, needs a supply or does not answer.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { type Alert, type AlertDevice, type AlertFacts, alertsIn, isSameAlert } from "../../domain/alert.ts";
import { defined } from "../../domain/defined.ts";
import type { CommandId } from "../../domain/ids.ts";
import { isFault } from "../../runtime/faults.ts";
import { replaceFile } from "../../runtime/files.ts";
import { uuidv7 } from "../../runtime/random.ts";
import { every } from "../../runtime/schedule.ts";
import { type Command, levelOfCommand } from "../../state/commands.ts";
import type { NotificationsContext } from "./service.ts";

/** Interval of looks. An alert is recorded when two of them saw it. */
const lookEveryMs = 10_000;
/** Time for which it is over before its end is recorded: a printer that comes and goes leaves few rows. */
const calmMs = 5 * 60_000;
/** Reports that wait while the box is cut off. */
const mostWaiting = 1_000;
/** Interval at which the box writes down that it runs, and the shortest time off that counts. */
const aliveEveryMs = 10 * 60_000;
const shortestOffMs = 15 * 60_000;

interface SeenAlert {
  readonly facts: AlertFacts;
  /** First seen, by the monotonic clock, which cannot be set. */
  readonly from: number;
  /** ms since 1970, where that is known from elsewhere. */
  readonly since?: number;
  isReported: boolean;
  goneAt?: number | undefined;
}

interface DeviceState {
  readonly device: AlertDevice;
  readonly alerts: readonly (AlertFacts & Partial<Pick<Alert, "since">>)[];
}

const keyOf = ({ kind, name }: AlertDevice): string => `${kind} ${name}`;

/** Remembers the alerts that this box sees, and reports their beginnings and ends to the state. */
export class AlertWatch {
  readonly #deps: NotificationsContext;
  readonly #seen = new Map<string, SeenAlert[]>();
  readonly #waiting: Command<"report-alert">[] = [];

  constructor(deps: NotificationsContext) {
    this.#deps = deps;
  }

  async poll(): Promise<void> {
    const { accounting } = this.#deps;
    if (accounting.query({ name: "level" }) < levelOfCommand("report-alert")) return;
    const now = await this.#devices();
    for (const state of now) this.#compare(state);
    await this.#send();
  }

  /** Reports a time in which this box was off, unless another one saw it. */
  async reportOff(since: number, until: number): Promise<void> {
    const { box, books } = this.#deps;
    const device = { kind: "box", name: box } as const;
    const { devices } = await books.deviceAlerts({ from: since, to: until, device }, until);
    if (devices.length === 0) this.#report(device, { cause: "offline" }, { since, until });
  }

  /** Devices whose condition is known here. A box that is cut off knows nothing of the others. */
  async #devices(): Promise<readonly DeviceState[]> {
    const { accounting, printers, cluster, cutOff, config } = this.#deps;
    const own = accounting.query({ name: "printers" }).flatMap(({ name }) => {
      const alerts = alertsIn(printers.condition(name));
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
    const seen = this.#seen.get(keyOf(device)) ?? this.#recorded(device);
    for (const { since, ...facts } of alerts) {
      const known = seen.find((each) => isSameAlert(each.facts, facts));
      if (known) known.goneAt = undefined;
      else seen.push({ facts, from: now, isReported: false, ...defined({ since }) });
    }
    const left = seen.filter((each) => {
      const { facts, from, since = wallTime(from) } = each;
      if (alerts.some((alert) => isSameAlert(alert, facts))) {
        if (!each.isReported && now > from) each.isReported = this.#report(device, facts, { since });
        return true;
      }
      if (!each.isReported) return false;
      each.goneAt ??= now;
      return (
        now - each.goneAt < calmMs || !this.#report(device, facts, { since, until: wallTime(each.goneAt) })
      );
    });
    this.#seen.set(keyOf(device), left);
  }

  /** Alerts that this box reported before it was started again. */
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
      }));
  }

  /** Answers whether there was room. */
  #report(device: AlertDevice, facts: AlertFacts, times: Pick<Alert, "since" | "until">): boolean {
    const { box, clock, random } = this.#deps;
    if (this.#waiting.length >= mostWaiting) return false;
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

  /** Sends the waiting reports in their order. While the box is cut off they wait. */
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

/** Looks for alerts regularly. A file with this box's last sign of life shows at the start how long it was off. */
export function watchAlerts(deps: NotificationsContext): { stop(): Promise<void> } {
  const { data, clock } = deps;
  const watch = new AlertWatch(deps);
  const file = join(data, "alive");
  const startedAt = clock.now();
  const alive = (): Promise<void> => replaceFile(file, String(clock.now()));
  const first = async (): Promise<void> => {
    const before = Number(await readFile(file, "utf8").catch(() => ""));
    if (before > 0 && startedAt - before >= shortestOffMs) await watch.reportOff(before, startedAt);
    await alive();
  };
  let begun: Promise<void> | undefined;
  const look = async (): Promise<void> => {
    await (begun ??= first());
    await watch.poll();
  };
  const looks = every(lookEveryMs, "alerts", look, deps);
  const beats = every(aliveEveryMs, "alive", alive, deps);
  return {
    stop: async () => {
      await Promise.all([looks.stop(), beats.stop()]);
      await alive();
    },
  };
}
