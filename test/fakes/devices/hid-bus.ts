// A fake USB bus with node-hid's interface. Devices can be plugged in, unplugged and send reports; reports
// are buffered while nothing listens, as in the kernel.
import type { HidDevice } from "#devices/driver-interface.ts";
import { DeviceFault } from "#devices/faults.ts";
import type { FoundHidPort, Hid } from "#devices/transport/hid.ts";
import type { PcProx } from "./pcprox.ts";

interface PluggedDevice {
  readonly found: FoundHidPort;
  readonly features: PcProx | undefined;
  readonly queued: Uint8Array[];
  open?: { received(report: Uint8Array): void; gone(fault: DeviceFault): void } | undefined;
}

export class HidBus implements Hid {
  readonly #plugged = new Map<string, PluggedDevice>();
  #looks = 0;
  #opens = 0;
  /** If set, opening a device fails with this error. */
  fails: DeviceFault | undefined;
  /** If set, opening a device waits for this promise. */
  slow: Promise<void> | undefined;

  plug(path: string, found: Partial<FoundHidPort> = {}, features?: PcProx): void {
    this.#plugged.set(path, {
      found: { path, vendorId: 0x09d8, productId: 0x0410, keyboard: true, ...found },
      features,
      queued: [],
    });
  }

  unplug(path: string): void {
    const open = this.#plugged.get(path)?.open;
    this.#plugged.delete(path);
    open?.gone(new DeviceFault("gone", path));
  }

  send(path: string, reports: readonly Uint8Array[]): void {
    const plugged = this.#plugged.get(path);
    if (!plugged) throw new Error(`nothing is plugged in at ${path}`);
    for (const report of reports)
      if (plugged.open) plugged.open.received(report);
      else plugged.queued.push(report);
  }

  isOpen(path: string): boolean {
    return this.#plugged.get(path)?.open !== undefined;
  }

  /** Number of device enumerations so far. */
  get looks(): number {
    return this.#looks;
  }
  get opens(): number {
    return this.#opens;
  }

  async devices(): Promise<readonly FoundHidPort[]> {
    this.#looks++;
    return [...this.#plugged.values()].map(({ found }) => found);
  }

  async open(
    path: string,
    onReport: (report: Uint8Array) => void,
    gone: (fault: DeviceFault) => void,
  ): Promise<HidDevice> {
    this.#opens++;
    await this.slow;
    if (this.fails) throw this.fails;
    const plugged = this.#plugged.get(path);
    if (!plugged) throw new DeviceFault("absent", path);
    plugged.open = { received: onReport, gone };
    for (const report of plugged.queued.splice(0)) onReport(report);
    const features = (): PcProx => {
      if (!plugged.features) throw new Error("this keyboard has no feature reports");
      return plugged.features;
    };
    return {
      sendFeature: async (report) => features().setFeature(report),
      getFeature: async () => features().getFeature(),
      close: async () => {
        plugged.open = undefined;
      },
    };
  }
}
