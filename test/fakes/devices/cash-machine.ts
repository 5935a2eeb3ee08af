// Connects simulated payment devices to a pair of pseudo-terminals, whose other end the box opens as a serial
// port. The device models and their sources are in `cctalk/`.
import { open } from "node:fs/promises";
import { systemClock } from "#runtime/clock.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import { type AcceptorProfile, acceptors, BillValidator, CoinAcceptor, nv11 } from "../cctalk/acceptors.ts";
import { CoinHopper, type HopperProfile, hoppers } from "../cctalk/hoppers.ts";
import { CctalkLine } from "../cctalk/line.ts";
import { plugInCable } from "./pseudo-terminals.ts";

export interface PluggedMachine {
  /** Unplugs the serial cable; the devices stay powered. */
  unplug(): Promise<void>;
}

export interface Models {
  readonly acceptor?: AcceptorProfile;
  readonly validator?: AcceptorProfile;
  readonly hopper?: HopperProfile;
}

/** A coin acceptor, a bill validator and a hopper of 50 cents on one line. */
export class CashMachine extends CctalkLine {
  readonly acceptor: CoinAcceptor;
  readonly validator: BillValidator;
  readonly hopper: CoinHopper;

  constructor(now: () => number, models: Models = {}) {
    const acceptor = new CoinAcceptor(models.acceptor ?? acceptors["Money Controls SR5"], now);
    const validator = new BillValidator(models.validator ?? nv11, now);
    const hopper = new CoinHopper(
      models.hopper ?? { ...hoppers["Money Controls SCH2-NOENCRYPT"], coinName: "EU050A" },
      now,
    );
    super([acceptor, validator, hopper], now);
    this.acceptor = acceptor;
    this.validator = validator;
    this.hopper = hopper;
  }

  /** Inserts a euro coin or note, and returns whether it was accepted. */
  insert(cents: number): boolean {
    if (!this.isPowered) return false;
    if (cents < 500) return this.acceptor.insert(`EU${String(cents).padStart(3, "0")}A`);
    return this.validator.insert(`EU${String(cents / 100).padStart(4, "0")}A`);
  }

  pressLever(): void {
    if (this.isPowered) this.acceptor.addEvent(0, 254);
  }
}

export const newMachine = (): CashMachine => new CashMachine(() => systemClock.monotonic());

export const plugInMachine = (path: string, machine: CashMachine): Promise<PluggedMachine> =>
  plugInDevice(path, (received, say) => say(machine.receive(received)));

/** Resolves once the serial port exists at `path`. */
export async function plugInDevice(
  path: string,
  receive: (bytes: Uint8Array, say: (answer: Uint8Array) => void) => void,
): Promise<PluggedMachine> {
  const cable = await plugInCable(path);
  const ears = await open(cable.far, "r");
  const mouth = await open(cable.far, "w");
  const bytes = ears.createReadStream({ autoClose: false });
  // Writes that overlap run on several threads, and may overtake each other. No cable reorders bytes.
  const enqueue = createSerialQueue();
  bytes.on("data", (received) =>
    receive(received as Buffer, (answer) => void enqueue(() => mouth.write(answer)).catch(() => undefined)),
  );
  bytes.on("error", () => undefined);
  return {
    unplug: async () => {
      await cable.unplug();
      bytes.destroy();
      await Promise.all([ears.close(), mouth.close()]).catch(() => undefined);
    },
  };
}
