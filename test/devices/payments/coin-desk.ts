// Fixture: the ccTalk driver with simulated devices, a manual clock, and storage that survives the driver's
// restarts.
import type { CashControls, CashPosition, CashTaken } from "#devices/cash.ts";
import type { DeviceFault } from "#devices/faults.ts";
import { cctalkOptions, openCctalk } from "#devices/payments/cctalk/driver.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { CashMachine, type Models } from "#test/fakes/devices/cash-machine.ts";
import { flushPromises } from "../device-fixture.ts";

export class CoinDesk {
  readonly clock = new ManualClock();
  readonly machine: CashMachine;
  readonly taken: CashTaken[] = [];
  readonly faults: DeviceFault[] = [];
  position: CashPosition | undefined;
  controls: CashControls | undefined;
  levers = 0;
  /** Hook that corrupts the bytes on the line. */
  noise = (bytes: Uint8Array): Uint8Array => bytes;
  readonly #options: object;
  #close: () => Promise<void> = async () => undefined;

  constructor(models: Models = {}, options: object = { validator: 40, hoppers: [3] }) {
    this.machine = new CashMachine(() => this.clock.monotonic(), models);
    this.#options = options;
  }

  async start(): Promise<this> {
    await this.kill();
    this.controls = undefined;
    const opened = openCctalk({
      port: {
        open: async (_settings, onData) => ({
          write: async (bytes) => onData(this.noise(this.machine.receive(bytes))),
          close: async () => undefined,
        }),
      },
      options: cctalkOptions.parse(this.#options),
      timers: this.clock,
      report: {
        position: () => this.position,
        taken: async (taken) => {
          this.position = taken.position;
          if (taken.amounts.length > 0 || taken.unseen !== undefined) this.taken.push(taken);
        },
        backAsked: () => void this.levers++,
        ready: (controls) => {
          this.controls = controls;
        },
        lost: (fault) => void this.faults.push(fault),
      },
    });
    await this.finish(
      opened.then(
        (device) => {
          this.#close = () => device.close();
        },
        (fault: DeviceFault) => void this.faults.push(fault),
      ),
    );
    return this;
  }

  /** Simulates kill -9: the driver writes and sends nothing more. */
  kill(): Promise<void> {
    return this.#close();
  }

  async pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= 50) {
      await flushPromises();
      this.clock.advance(Math.min(50, left));
    }
    await flushPromises();
  }

  /** Advances the clock until `work` settles. */
  async finish<T>(work: Promise<T> | undefined): Promise<T | undefined> {
    let isDone = work === undefined;
    const markDone = (): void => void (isDone = true);
    work?.then(markDone, markDone);
    for (let ms = 0; !isDone; ms += 50) {
      if (ms > 120_000) throw new Error("it did not end in two minutes");
      await this.pass(50);
    }
    return work;
  }

  async admit(open: boolean): Promise<void> {
    await this.finish(this.controls?.admit(open));
  }

  /** Inserts a coin or note, and gives the driver time to see it. */
  async drop(cents: number): Promise<boolean> {
    const stays = this.machine.insert(cents);
    await this.pass(600);
    return stays;
  }

  powerCycle(): void {
    this.machine.power(false);
    this.machine.power(true);
  }

  /** Code of the fault that keeps the device from being ready. */
  get fault(): string | undefined {
    return (this.faults.at(-1) ?? this.controls?.trouble)?.code;
  }

  get amounts(): readonly number[] {
    return this.taken.flatMap(({ amounts }) => amounts);
  }

  get unseen(): readonly (number | "some")[] {
    return this.taken.flatMap(({ unseen }) => unseen ?? []);
  }
}
