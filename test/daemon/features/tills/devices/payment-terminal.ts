// Fixture: a terminal with a payment device, on a manual clock. The box's disk, its stored state and the
// payment adapter survive simulated restarts of the box.

import type { Accounting } from "#accounting.ts";
import type { Closable, Driver, Timers } from "#devices/driver-interface.ts";
import type { DeviceFault } from "#devices/faults.ts";
import type { CommandId, TillName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import type { CashRecord } from "#features/tills/devices/device-state-file.ts";
import type { CashlessParts } from "#features/tills/devices/interrupted.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import type { MdbAdapter } from "#test/fakes/devices/mdb-adapter.ts";
import { partial } from "#test/fakes/partial.ts";

export const user = "u-amelie" as UserId;
const by = { kind: "operator", name: "cli" } as const;
const till = "coins-hall" as TillName;
const never = (): Promise<never> => new Promise(() => undefined);

export class PaymentTerminal {
  readonly clock = new ManualClock();
  readonly box = fakeBox(this.clock);
  readonly faults: string[] = [];
  disk: CashRecord = { id: "file", next: 1, waiting: [] };
  device: Closable | undefined;
  /** If false, the adapter's messages do not reach the box. */
  isDelivering = true;
  /** Number of writes (to the disk, the state or the serial line) left before the simulated kill. */
  stepsLeft = Number.POSITIVE_INFINITY;
  /** If true, accounting commands throw, as they do when the box has lost contact with its cluster. */
  isCutOff = false;
  /** If true, commands are refused without being sent, as they are once the box knows that it is cut off. */
  isAlone = false;
  readonly #adapter: MdbAdapter | undefined;
  #generation = 0;
  #commands = 0;

  constructor(adapter?: MdbAdapter) {
    this.#adapter = adapter;
    const { world, deps } = this.box;
    world.must({ name: "add-user", by, user, login: "amelie", displayName: "Amélie", limited: true });
    world.must({
      name: "set-till",
      by,
      till: { name: till, box: deps.box, mostADay: money(1_000_000), automatic: true, zone: "UTC" },
    });
  }

  /** Simulates a kill, and returns the dependencies for the restarted program. */
  restart(): CashlessParts {
    this.kill();
    this.stepsLeft = Number.POSITIVE_INFINITY;
    const step = this.#createWriteGuard();
    const { accounting, log } = this.box.deps;
    const hall = this;
    const file = {
      get record() {
        return hall.disk;
      },
      change: (change: (record: CashRecord) => CashRecord) =>
        step(() => void (hall.disk = structuredClone(change(hall.disk)))),
    };
    const propose: Accounting["execute"] = (command) =>
      step(() => {
        if (this.isCutOff) return Promise.reject(new Error("cut off"));
        return this.isAlone ? Promise.resolve(refuse("box-cut-off")) : accounting.execute(command);
      });
    return {
      file: partial(file),
      accounting: { query: accounting.query.bind(accounting), execute: propose },
      by: { kind: "box", name: "box-1" },
      till,
      title: "Hall",
      clock: this.clock,
      log,
      hasTill: async () => true,
      mayTakeMoney: async () => true,
    };
  }

  kill(): void {
    this.#generation++;
  }

  get isKilled(): boolean {
    return this.stepsLeft < 0;
  }

  /** Starts the payment device's driver on a simulated serial port, and advances the clock by `ms`. */
  async open(driver: Driver, reports: object, ms = 200): Promise<void> {
    const life = this.#generation;
    const step = this.#createWriteGuard();
    const lives = (): boolean => life === this.#generation && !this.isKilled;
    const port = {
      open: async (_settings: unknown, onData: (bytes: Uint8Array) => void) => {
        const reply = (bytes: Uint8Array): void => {
          if (this.isDelivering) this.clock.after(1, () => lives() && onData(bytes));
        };
        return {
          write: (bytes: Uint8Array) => step(() => this.#adapter?.receive(bytes, reply)),
          close: async () => undefined,
        };
      },
    };
    const lost = ({ code }: DeviceFault): void => {
      this.faults.push(code);
      void this.device?.close();
    };
    const timers: Timers = {
      monotonic: () => this.clock.monotonic(),
      after: (wait, act) => this.clock.after(wait, () => lives() && act()),
    };
    const prepared = driver.prepare({});
    if (!("open" in prepared)) throw new Error(String(prepared.problems));
    prepared
      .open(partial({ serial: async () => port }), partial({ [driver.kind]: { ...reports, lost } }), timers)
      .then((device) => (this.device = device), lost);
    await this.pass(ms);
  }

  async pass(ms: number): Promise<void> {
    const stepMs = ms <= 1_000 ? 10 : 100;
    for (let left = ms; left > 0; left -= stepMs) {
      await new Promise((resolve) => setImmediate(resolve));
      this.clock.advance(stepMs);
    }
  }

  /** The user's credit, in cents. */
  get credit(): number {
    return (this.box.deps.accounting.query({ name: "user-credit", user })?.spendable ?? 0) / 100;
  }

  /**
   * Amounts, in cents, of the payments that the box lists for reconciling with the payment device's own
   * report.
   */
  get listed(): readonly number[] {
    return (this.box.deps.accounting.query({ name: "till", till })?.state?.unclaimed ?? []).map(
      ({ amount = 0 }) => amount / 100,
    );
  }

  adjust(cents: number): void {
    const id = `test-${this.#commands++}` as CommandId;
    this.box.world.must({
      name: "adjust",
      by,
      id,
      user,
      amount: money(cents * 100),
      reason: "test",
      own: true,
    });
  }

  /**
   * Returns a wrapper through which the fixture runs every write. Once the box has been killed in the
   * simulation, the wrapper skips the write and returns a promise that never resolves.
   */
  #createWriteGuard(): <T>(act: () => T | Promise<T>) => Promise<T> {
    const life = this.#generation;
    return async (act) => (life !== this.#generation || this.stepsLeft-- <= 0 ? never() : act());
  }
}
