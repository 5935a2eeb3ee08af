// Keeps one device open: found, opened, watched, and after it was unplugged found again. Only a missing device is polled for, which needs
// no native hotplug library.
import type { Closable, Condition, Reports, Timers } from "./contract.ts";
import { DeviceFault, deviceFault, isAbsence } from "./faults.ts";
import { locator, type Transports } from "./locate.ts";
import type { PlannedDevice } from "./plan.ts";
import { createHand, type SimulatedHand } from "./transport/hand.ts";

export interface SupervisedParts {
  readonly planned: PlannedDevice;
  readonly transports: Transports;
  readonly timers: Timers;
  readonly reports: Reports;
  /** Called when the condition is another than before. */
  readonly changed: (condition: Condition) => void;
}

/** First retry: at once where a plug was only loose; then at most this long after it is back, before a user tries again. */
export const firstRetryMs = 250;
export const mostRetryMs = 2_000;
/** Open this long, a device works; one that opens and fails sooner is tried less and less often. */
const steadyMs = 2_000;
/** Opening takes milliseconds. One that does not end cannot be ended either, but must be told. */
const openMs = 5_000;

/** One device of the settings with its condition; it is opened again after each loss. */
export class SupervisedDevice {
  readonly hand: SimulatedHand = createHand();
  readonly #parts: SupervisedParts;
  #condition: Condition;
  #attempt: Promise<void> = Promise.resolve();
  #device: Closable | undefined;
  #retryMs = firstRetryMs;
  #cancelRetry = (): void => undefined;
  #openedAt = 0;
  #closed = false;
  #told = "";

  constructor(parts: SupervisedParts) {
    this.#parts = parts;
    const { name, driver } = parts.planned;
    this.#condition = { name, driver: driver.name, kind: driver.kind, state: "absent" };
    this.#try();
  }

  get condition(): Condition {
    return this.#condition;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#cancelRetry();
    const device = this.#device;
    this.#device = undefined;
    await Promise.all([device?.close(), this.#attempt]);
  }

  #try(): void {
    this.#attempt = this.#open();
  }

  async #open(): Promise<void> {
    const { planned, transports, timers } = this.#parts;
    /** An attempt ends once: by the device that goes, or by the box that stops. Later reports are ignored. */
    const attempt: { over: boolean; fault?: DeviceFault } = { over: false };
    const gone = (fault: DeviceFault): void => {
      if (attempt.over) return;
      attempt.over = true;
      attempt.fault = fault;
      const device = this.#device;
      this.#device = undefined;
      if (device) {
        void device.close().catch(() => undefined);
        this.#failed(fault);
      }
    };
    const cancelSlow = timers.after(planned.driver.openMs ?? openMs, () =>
      this.#set(new DeviceFault("broken", "it does not answer to being opened")),
    );
    try {
      const place = planned.settings;
      const locate = locator({ place, driver: planned.driver, transports, timers, hand: this.hand, gone });
      const device = await planned.prepared.open(locate, this.#heard(attempt, gone), timers);
      if (this.#closed || attempt.over) {
        attempt.over = true;
        await device.close();
        if (attempt.fault) throw attempt.fault;
        return;
      }
      this.#device = device;
      this.#openedAt = timers.monotonic();
      this.#set();
    } catch (error) {
      attempt.over = true;
      this.#failed(deviceFault(error));
    } finally {
      cancelSlow();
    }
  }

  #heard(attempt: { readonly over: boolean }, gone: (fault: DeviceFault) => void): Reports {
    const { reader, keypad, display, cash, "card-terminal": cards, vending, dispenser } = this.#parts.reports;
    const live = (): boolean => !attempt.over && !this.#closed;
    return {
      reader: {
        read: async (text, rules) => (live() ? reader.read(text, rules) : undefined),
        drop: (why) => void (live() && reader.drop(why)),
        lost: gone,
      },
      keypad: { key: async (key) => void (live() && (await keypad.key(key))) },
      display,
      cash: {
        position: () => cash.position(),
        // The next attempt finds this money by the device's counters.
        taken: (taken) =>
          live() ? cash.taken(taken) : Promise.reject(new DeviceFault("gone", this.#condition.name)),
        backAsked: () => void (live() && cash.backAsked()),
        ready: (controls) => void (live() && cash.ready(controls)),
        lost: gone,
      },
      "card-terminal": { ready: (controls) => void (live() && cards.ready(controls)), lost: gone },
      vending: {
        ready: (controls) => void (live() && vending.ready(controls)),
        asked: async (cents, item) => live() && (await vending.asked(cents, item)),
        awaitsOutcome: () => vending.awaitsOutcome(),
        ended: (outcome) => vending.ended(outcome),
        lost: gone,
      },
      dispenser: {
        ready: (controls) => void (live() && dispenser.ready(controls)),
        stocked: (hasCards) => void (live() && dispenser.stocked(hasCards)),
        lost: gone,
      },
    };
  }

  #failed(fault: DeviceFault): void {
    if (this.#closed) return;
    this.#set(fault);
    const { timers } = this.#parts;
    if (this.#openedAt > 0 && timers.monotonic() - this.#openedAt >= steadyMs) this.#retryMs = firstRetryMs;
    this.#openedAt = 0;
    this.#cancelRetry = timers.after(this.#retryMs, () => this.#try());
    this.#retryMs = Math.min(mostRetryMs, this.#retryMs * 2);
  }

  /** No fault: ready. Told once, not at every try; gone and absent are the same to those who look after it. */
  #set(fault?: DeviceFault): void {
    if (this.#closed) return;
    const { name, driver, kind } = this.#condition;
    const state = fault === undefined ? "ready" : isAbsence(fault) ? "absent" : "failed";
    this.#condition = { name, driver, kind, state, ...(fault ? { fault } : {}) };
    const news = state === "failed" ? `${fault?.code} ${fault?.detail}` : state;
    if (news === this.#told) return;
    this.#told = news;
    this.#parts.changed(this.#condition);
  }
}
