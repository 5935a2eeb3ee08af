// The driver for ccTalk: a coin acceptor, a bill validator and hoppers on one serial line.
import { z } from "zod";
import type { CashPosition, CashReports } from "../../cash.ts";
import type { Closable, Ports, Timers } from "../../contract.ts";
import { defineDriver } from "../../define.ts";
import { DeviceFault, deviceFault } from "../../faults.ts";
import { Bus } from "./bus.ts";
import { openHopper } from "./hopper.ts";
import { Intake } from "./intake.ts";

const address = z.int().min(2).max(255);

export const cctalkOptions = z.strictObject({
  /** Address of the coin acceptor; 0: there is none. */
  acceptor: z.union([z.literal(0), address]).default(2),
  /** Address of the bill validator, usually 40; 0: there is none. */
  validator: z.union([z.literal(0), address]).default(0),
  validatorCheck: z.enum(["crc", "sum"]).default("crc"),
  hoppers: z.array(address).max(8).default([]),
  /** First letters of the names of coins: EU200A. Others fall through. */
  country: z
    .string()
    .regex(/^[A-Z]{2}$/)
    .default("EU"),
});

/** An acceptor that is not asked for a second closes by itself. */
const openEveryMs = 200;
const closedEveryMs = 1_000;

interface Opening {
  readonly port: Ports["serial"];
  readonly options: z.output<typeof cctalkOptions>;
  readonly report: CashReports;
  readonly timers: Timers;
}

/** Opens the line at 9600 baud, and on it the devices that the options name. */
export async function openCctalk({ port, options, report, timers }: Opening): Promise<Closable> {
  const { acceptor, validator, validatorCheck, hoppers, country } = options;
  const line = await port.open({ baudRate: 9600, dataBits: 8, parity: "none", stopBits: 1 }, (bytes) => bus.hear(bytes));
  const bus = new Bus(timers, (bytes) => line.write(bytes));
  let position: CashPosition = report.position() ?? {};
  const shared = {
    ...{ bus, country, timers, backAsked: () => report.backAsked() },
    position: () => position,
    taken: async (taken: Parameters<CashReports["taken"]>[0]) => {
      await report.taken(taken);
      position = taken.position;
    },
  };
  const intakes = [
    ...(acceptor > 0 ? [new Intake({ ...shared, kind: "coins", at: { address: acceptor, check: "sum" } })] : []),
    ...(validator > 0 ? [new Intake({ ...shared, kind: "bills", at: { address: validator, check: validatorCheck } })] : []),
  ];
  const loop = new Loop(intakes, timers, report);
  try {
    for (const intake of intakes) await intake.begin();
    const found = [];
    for (const at of hoppers) found.push(await openHopper(bus, at, country, timers));
    report.ready({ admit: (open) => loop.admit(open), hoppers: found.filter((hopper) => hopper !== undefined) });
  } catch (error) {
    await line.close();
    throw error;
  }
  loop.start();
  return {
    close: async () => {
      loop.stop();
      await line.close();
    },
  };
}

/** Asks the devices in turn, as often as they need it. */
class Loop {
  readonly #intakes: readonly Intake[];
  readonly #timers: Timers;
  readonly #report: CashReports;
  #last: Promise<void> = Promise.resolve();
  #cancel: () => void = () => undefined;
  #open = false;
  #stopped = false;

  constructor(intakes: readonly Intake[], timers: Timers, report: CashReports) {
    this.#intakes = intakes;
    this.#timers = timers;
    this.#report = report;
  }

  start(): void {
    if (this.#stopped) return;
    this.#cancel = this.#timers.after(this.#open ? openEveryMs : closedEveryMs, () => {
      void this.#each((intake) => intake.look()).then(
        () => this.start(),
        () => undefined,
      );
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#cancel();
  }

  async admit(open: boolean): Promise<void> {
    this.#open = open;
    this.#cancel();
    await this.#each((intake) => intake.admit(open));
    this.#cancel();
    this.start();
  }

  /** One at a time; a device that is lost ends the loop. */
  #each(act: (intake: Intake) => Promise<void>): Promise<void> {
    const done = this.#last.then(async () => {
      for (const intake of this.#intakes) {
        if (this.#stopped) throw new DeviceFault("gone", "closed");
        await act(intake);
      }
    });
    this.#last = done.catch((error: unknown) => {
      if (!this.#stopped) this.#report.lost(deviceFault(error));
      this.stop();
    });
    return done;
  }
}

export const cctalk = defineDriver({
  name: "cctalk",
  kind: "cash",
  over: "serial",
  fits: [],
  options: cctalkOptions,
  open: openCctalk,
});
