// Keeps one device open: finds it, opens it, watches it, and finds it again after it was unplugged. Only a
// missing device is polled for, so no native hotplug library is needed.
import type { Closable, DeviceCondition, DriverReports, Timers } from "./driver-interface.ts";
import { DeviceFault, isAbsence, toDeviceFault } from "./faults.ts";
import { createPortLocator, type Transports } from "./locate.ts";
import type { PlannedDevice } from "./plan.ts";
import { createHand, type SimulatedHand } from "./transport/hand.ts";

export interface SupervisedParts {
  readonly planned: PlannedDevice;
  readonly transports: Transports;
  readonly timers: Timers;
  readonly reports: DriverReports;
  /** Called when the device's condition changes. */
  readonly changed: (condition: DeviceCondition) => void;
}

/**
 * Shortest and longest delay between attempts to open a device. The first retry comes quickly, in case a plug
 * was only loose. Even the longest delay is short enough that a replugged device is found before its user
 * tries again.
 */
export const firstRetryMs = 250;
export const maxRetryMs = 2_000;
/**
 * A device that stays open this long counts as working. One that fails sooner is retried with growing delays.
 */
const steadyMs = 2_000;
/**
 * Opening normally takes milliseconds. An opening that hangs cannot be cancelled, but is reported as a fault
 * after this time.
 */
const defaultOpenTimeoutMs = 5_000;

/** One configured device and its condition. It is reopened whenever it is lost. */
export class SupervisedDevice {
  readonly hand: SimulatedHand = createHand();
  readonly #parts: SupervisedParts;
  #condition: DeviceCondition;
  #attempt: Promise<void> = Promise.resolve();
  #device: Closable | undefined;
  #retryMs = firstRetryMs;
  #cancelRetry = (): void => undefined;
  #openedAt = 0;
  #closed = false;
  #lastReported = "";

  constructor(parts: SupervisedParts) {
    this.#parts = parts;
    const { name, driver } = parts.planned;
    this.#condition = { name, driver: driver.name, kind: driver.kind, state: "absent" };
    this.#startAttempt();
  }

  get condition(): DeviceCondition {
    return this.#condition;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#cancelRetry();
    const device = this.#device;
    this.#device = undefined;
    await Promise.all([device?.close(), this.#attempt]);
  }

  #startAttempt(): void {
    this.#attempt = this.#open();
  }

  async #open(): Promise<void> {
    const { planned, transports, timers } = this.#parts;
    /**
     * The state of one attempt to open and use the device. An attempt ends only once, when the device is lost
     * or the box stops. Whatever the driver reports after that is ignored.
     */
    const attempt: { over: boolean; fault?: DeviceFault } = { over: false };
    const onLost = (fault: DeviceFault): void => {
      if (attempt.over) return;
      attempt.over = true;
      attempt.fault = fault;
      const device = this.#device;
      this.#device = undefined;
      if (device) {
        void device.close().catch(() => undefined);
        this.#handleFailure(fault);
      }
    };
    const cancelSlow = timers.after(planned.driver.openMs ?? defaultOpenTimeoutMs, () =>
      this.#setCondition(new DeviceFault("broken", "it does not answer to being opened")),
    );
    try {
      const place = planned.settings;
      const locate = createPortLocator({
        place,
        driver: planned.driver,
        transports,
        timers,
        hand: this.hand,
        gone: onLost,
      });
      const device = await planned.prepared.open(locate, this.#guardReports(attempt, onLost), timers);
      if (this.#closed || attempt.over) {
        attempt.over = true;
        await device.close();
        if (attempt.fault) throw attempt.fault;
        return;
      }
      this.#device = device;
      this.#openedAt = timers.monotonic();
      this.#setCondition();
    } catch (error) {
      attempt.over = true;
      this.#handleFailure(toDeviceFault(error));
    } finally {
      cancelSlow();
    }
  }

  #guardReports(attempt: { readonly over: boolean }, onLost: (fault: DeviceFault) => void): DriverReports {
    const { reader, keypad, display, cash, "card-terminal": cards, vending, dispenser } = this.#parts.reports;
    const isLive = (): boolean => !attempt.over && !this.#closed;
    return {
      reader: {
        read: async (text, rules) => (isLive() ? reader.read(text, rules) : undefined),
        drop: (reason) => void (isLive() && reader.drop(reason)),
        lost: onLost,
      },
      keypad: { key: async (key) => void (isLive() && (await keypad.key(key))) },
      display,
      cash: {
        position: () => cash.position(),
        // Reject inserted money that is reported after this connection to the device has ended. The next
        // connection recovers that money from the device's counters.
        taken: (taken) =>
          isLive() ? cash.taken(taken) : Promise.reject(new DeviceFault("gone", this.#condition.name)),
        backAsked: () => void (isLive() && cash.backAsked()),
        ready: (controls) => void (isLive() && cash.ready(controls)),
        lost: onLost,
      },
      "card-terminal": { ready: (controls) => void (isLive() && cards.ready(controls)), lost: onLost },
      vending: {
        ready: (controls) => void (isLive() && vending.ready(controls)),
        asked: async (cents, item) => isLive() && (await vending.asked(cents, item)),
        awaitsOutcome: () => vending.awaitsOutcome(),
        ended: (outcome) => vending.ended(outcome),
        lost: onLost,
      },
      dispenser: {
        ready: (controls) => void (isLive() && dispenser.ready(controls)),
        stocked: (hasCards) => void (isLive() && dispenser.stocked(hasCards)),
        lost: onLost,
      },
    };
  }

  #handleFailure(fault: DeviceFault): void {
    if (this.#closed) return;
    this.#setCondition(fault);
    const { timers } = this.#parts;
    if (this.#openedAt > 0 && timers.monotonic() - this.#openedAt >= steadyMs) this.#retryMs = firstRetryMs;
    this.#openedAt = 0;
    this.#cancelRetry = timers.after(this.#retryMs, () => this.#startAttempt());
    this.#retryMs = Math.min(maxRetryMs, this.#retryMs * 2);
  }

  /**
   * Sets the device's condition; no fault means ready. Listeners are notified only of changes, not about every
   * retry. The faults "gone" and "absent" count as the same condition.
   */
  #setCondition(fault?: DeviceFault): void {
    if (this.#closed) return;
    const { name, driver, kind } = this.#condition;
    const state = fault === undefined ? "ready" : isAbsence(fault) ? "absent" : "failed";
    this.#condition = { name, driver, kind, state, ...(fault ? { fault } : {}) };
    const summary = state === "failed" ? `${fault?.code} ${fault?.detail}` : state;
    if (summary === this.#lastReported) return;
    this.#lastReported = summary;
    this.#parts.changed(this.#condition);
  }
}
