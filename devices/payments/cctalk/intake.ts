// One coin acceptor or bill validator on the line: lets money in, and reports each coin and note once, by the device's own counters.
import type { CashPosition, CashTaken } from "../../cash.ts";
import type { Timers } from "../../contract.ts";
import { DeviceFault } from "../../faults.ts";
import { sleep } from "../sleep.ts";
import { faultAt, readTwice } from "./bus.ts";
import {
  type EventReply,
  eventReply,
  eventsLeft,
  eventsSince,
  type MoneyEvent,
  numberIn,
  pinEncodings,
  textOf,
} from "./codec.ts";
import { readValues, type ValueSource } from "./values.ts";

const headers = {
  simplePoll: 254,
  manufacturer: 246,
  selfCheck: 232,
  setMask: 231,
  readMask: 230,
  coinEvents: 229,
  masterInhibit: 228,
  acceptCounter: 225,
  enterPin: 218,
  billEvents: 159,
  routeBill: 154,
  billMode: 153,
} as const;

/** A coin that passed the sensors has fallen by then. */
const fallMs = 400;
const leverEvent = 254;
const routes = { giveBack: 0, stack: 1 } as const;
const stackerAndEscrow = 3;
/** Events of a bill validator: its stacker is removed, faulty, full or jammed; it is in order or put back. */
const stackerFaults = [11, 13, 14, 15];
const stackerRepairs = [10, 12];
const unknownBillStacked = 21;
/** After so many replies that are no list of events, the device is another than the settings say. */
const maxStrangeReplies = 5;

/** A coin, not an error; a note in escrow is not in yet. */
const isMoney = (kind: "coins" | "bills", [place, how]: MoneyEvent): boolean =>
  kind === "coins" ? place > 0 : how === (place > 0 ? 0 : unknownBillStacked);

/** Result of comparing the device's own count of coins. */
interface CountedCoins {
  readonly accepted: number | undefined;
  readonly unseen: number | "some" | undefined;
}

export interface IntakeParts extends ValueSource {
  readonly pin: string;
  readonly timers: Timers;
  readonly position: () => CashPosition;
  readonly taken: (taken: CashTaken) => Promise<void>;
  readonly backAsked: () => void;
}

/** A coin acceptor or bill validator. The inhibit mask opens and closes it, together with the master inhibit where it has one. */
export class Intake {
  readonly #parts: IntakeParts;
  /** Cents by position; 0: not taken. */
  #values: readonly number[] = [];
  #open = false;
  #hasMasterInhibit = false;
  #selfCheckFault: DeviceFault | undefined;
  #hasStackerFault = false;

  constructor(parts: IntakeParts) {
    this.#parts = parts;
  }

  /** Reason why a device that answers takes no money. */
  get trouble(): DeviceFault | undefined {
    return this.#hasStackerFault ? faultAt(this.#parts.at, "cctalk-stacker") : this.#selfCheckFault;
  }

  /** Closes the slot, reads what the device takes, and reports what fell in while the box did not listen. Throws DeviceFault. */
  async begin(): Promise<void> {
    const { bus, at, kind, timers } = this.#parts;
    await this.#unlock();
    const keptMask = (await this.#isMaskSet()) === true;
    await bus.require(at, headers.setMask, [0, 0]);
    this.#hasMasterInhibit = (await bus.optional(at, headers.masterInhibit, [0])) !== undefined;
    await sleep(timers, fallMs);
    if (kind === "bills") {
      await bus.optional(at, headers.routeBill, [routes.giveBack]);
      await bus.optional(at, headers.billMode, [stackerAndEscrow]);
    }
    this.#values = await readValues(this.#parts);
    this.#hasStackerFault = false;
    await this.#catchUp(keptMask);
    await this.selfCheck();
    if (this.#open) await this.#admit(true);
  }

  /** A device with a fault stays closed. */
  async admit(wanted: boolean): Promise<void> {
    const open = wanted && this.trouble === undefined;
    this.#open = open;
    await this.#admit(open);
    if (open) return;
    await sleep(this.#parts.timers, fallMs);
    await this.look();
    await this.#recordOpen(false);
  }

  /** Reports new coins and notes. A change counts once two replies say the same. */
  async look(): Promise<void> {
    const first = await this.#readEvents();
    if (first.counter !== this.#counter("events")) {
      const reply = await readTwice(this.#parts.at, () => this.#readEvents());
      const fresh = eventsSince(this.#counter("events") ?? 0, reply);
      if (fresh === undefined) return this.begin();
      await this.#report(reply, fresh);
    }
    if (!this.#open) return;
    // The event counter may look unchanged after a power loss, but the mask is cleared.
    const isMaskSet = await this.#isMaskSet();
    if (isMaskSet === undefined) await this.#admit(true);
    else if (!isMaskSet) await this.begin();
  }

  async selfCheck(): Promise<void> {
    const { bus, at } = this.#parts;
    const [code = 0] = (await bus.optional(at, headers.selfCheck)) ?? [];
    this.#selfCheckFault =
      code === 0 ? undefined : new DeviceFault("cctalk-self-check", `${at.address}, code ${code}`);
  }

  /** A device with a PIN answers nothing but the simple poll until it has it. */
  async #unlock(): Promise<void> {
    const { bus, at, pin } = this.#parts;
    const answers = async (): Promise<boolean> => (await bus.send(at, this.#eventsHeader)) !== "silent";
    if (await answers()) return;
    await bus.require(at, headers.simplePoll);
    for (const bytes of pinEncodings(pin)) {
      await bus.send(at, headers.enterPin, bytes, 1);
      if (await answers()) return;
    }
    if (!(await answers())) throw faultAt(at, "cctalk-locked");
  }

  /** Undefined: the device does not tell its mask. */
  async #isMaskSet(): Promise<boolean | undefined> {
    const { bus, at } = this.#parts;
    return (await bus.optional(at, headers.readMask))?.some((byte) => byte !== 0);
  }

  async #admit(open: boolean): Promise<void> {
    const { bus, at } = this.#parts;
    // The opening is recorded before a coin can fall in: should the device lose its power while it is open, one may be missing.
    if (open) await this.#recordOpen(true);
    const mask = open
      ? this.#values.reduce((bits, cents, index) => (cents > 0 ? bits | (1 << index) : bits), 0)
      : 0;
    await bus.require(at, headers.setMask, [mask & 0xff, mask >> 8]);
    if (this.#hasMasterInhibit) await bus.require(at, headers.masterInhibit, [Number(open)]);
  }

  async #recordOpen(open: boolean): Promise<void> {
    if ((this.#counter("open") === 1) !== open)
      await this.#parts.taken({ position: this.#position({ open: Number(open) }), amounts: [] });
  }

  async #report(reply: EventReply, events: readonly MoneyEvent[], counted?: CountedCoins): Promise<void> {
    const { bus, at, kind, taken, backAsked } = this.#parts;
    const amounts = events
      .filter((event) => isMoney(kind, event))
      .map(([place]) => this.#values[place - 1] ?? 0);
    const known = amounts.filter((cents) => cents > 0);
    const numbered =
      amounts.length - known.length + (typeof counted?.unseen === "number" ? counted.unseen : 0);
    const unseen = numbered > 0 ? numbered : counted?.unseen;
    const before = this.#counter("accepted");
    const accepted = counted?.accepted ?? (before === undefined ? undefined : before + amounts.length);
    await taken({
      position: this.#position({
        events: reply.counter,
        ...(accepted === undefined ? {} : { accepted }),
        ...(counted && { open: 0 }),
      }),
      amounts: known,
      ...(unseen === undefined ? {} : { unseen }),
    });
    if (kind === "coins") {
      if (events.some(([place, how]) => place === 0 && how === leverEvent)) backAsked();
      return;
    }
    this.#followStacker(reply);
    const [place, how] = events.at(-1) ?? [0, 0];
    if (place > 0 && how === 1)
      await bus.optional(at, headers.routeBill, [this.#open && !counted ? routes.stack : routes.giveBack]);
  }

  #followStacker({ events }: EventReply): void {
    const latest = events.find(
      ([place, how]) => place > 0 || stackerFaults.includes(how) || stackerRepairs.includes(how),
    );
    if (latest) this.#hasStackerFault = latest[0] === 0 && stackerFaults.includes(latest[1]);
  }

  /** Compares the device's counters with those of the last report. `keptMask`: it was still open, so it has had power since. */
  async #catchUp(keptMask: boolean): Promise<void> {
    const { bus, at, kind } = this.#parts;
    const reply = await readTwice(at, () => this.#readEvents());
    const count = await readTwice(at, () => bus.optional(at, headers.acceptCounter));
    const accepted = count?.length === 3 ? numberIn(count) : undefined;
    const last = this.#counter("events");
    const before = this.#counter("accepted");
    const all = last === undefined ? [] : eventsSince(last, reply);
    const fresh = all ?? eventsLeft(reply);
    const credits = fresh.filter((event) => isMoney(kind, event)).length;
    const missing =
      accepted === undefined || before === undefined || accepted < before
        ? undefined
        : accepted - before - credits;
    const mayHaveForgotten =
      this.#counter("open") === 1 && (all === undefined || (reply.counter === 0 && !keptMask));
    const isUncertain = mayHaveForgotten && (missing === undefined || (await this.#hasVolatileCounter()));
    const unseen = missing !== undefined && missing > 0 ? missing : isUncertain ? "some" : undefined;
    await this.#report(reply, fresh, { accepted, unseen });
  }

  /** Azkoyen's acceptors count in RAM: a power loss sets the counter back to its last saved value. */
  async #hasVolatileCounter(): Promise<boolean> {
    const name = await this.#parts.bus.optional(this.#parts.at, headers.manufacturer);
    return name !== undefined && /^AZK/i.test(textOf(name));
  }

  get #eventsHeader(): number {
    return this.#parts.kind === "coins" ? headers.coinEvents : headers.billEvents;
  }

  async #readEvents(): Promise<EventReply> {
    const { bus, at } = this.#parts;
    for (let tries = 0; tries < maxStrangeReplies; tries++) {
      const reply = eventReply(await bus.require(at, this.#eventsHeader));
      if (reply) return reply;
    }
    throw faultAt(at, "cctalk-refuses");
  }

  readonly #name = (counter: string): string => `${this.#parts.at.address}.${counter}`;
  readonly #counter = (counter: string): number | undefined => this.#parts.position()[this.#name(counter)];
  readonly #position = (changes: Readonly<Record<string, number>>): CashPosition => ({
    ...this.#parts.position(),
    ...Object.fromEntries(Object.entries(changes).map(([name, value]) => [this.#name(name), value])),
  });
}
