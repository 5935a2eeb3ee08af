// One coin acceptor or bill validator on the line: lets money in, and reports each coin and note once, by the device's own counters.
import type { CashPosition, CashTaken } from "../../cash.ts";
import type { Timers } from "../../contract.ts";
import { DeviceFault } from "../../faults.ts";
import type { Bus, BusAddress } from "./bus.ts";
import { centsOf, type EventReply, eventReply, eventsLeft, eventsSince, type MoneyEvent, numberIn } from "./codec.ts";

const commands = {
  admit: 228,
  isOpen: 227,
  places: 231,
  coinEvents: 229,
  accepted: 225,
  coinName: 184,
  billEvents: 159,
  routeBill: 154,
  billMode: 153,
  scale: 156,
  billName: 157,
} as const;

/** A coin that passed the sensors has fallen by then. */
const fallMs = 400;
const places = 16;
/** Event of the lever that gives coins back. */
const leverPressed = 254;
const [giveBack, stack] = [0, 1];
/** Answers that are none, one after the other: the device is another than the settings say. */
const mostStrange = 5;

/** A coin, not an error; a note in escrow is not in yet. */
const isMoney = (kind: "coins" | "bills", [place, how]: MoneyEvent): boolean => place > 0 && (kind === "coins" || how === 0);

/** Result of comparing the device's own count of coins. */
interface CountedCoins {
  readonly accepted?: number;
  readonly unseen?: number | "some";
}

export interface IntakeParts {
  readonly bus: Bus;
  readonly at: BusAddress;
  readonly kind: "coins" | "bills";
  readonly country: string;
  readonly timers: Timers;
  readonly position: () => CashPosition;
  readonly taken: (taken: CashTaken) => Promise<void>;
  readonly backAsked: () => void;
}

/** A coin acceptor or bill validator, with the value of each of its coins or notes. */
export class Intake {
  readonly #parts: IntakeParts;
  /** Cents by place; 0: not taken. */
  #values: readonly number[] = [];
  #open = false;

  constructor(parts: IntakeParts) {
    this.#parts = parts;
  }

  /** Closes the slot, reads what the device takes, and reports what fell in while the box did not listen. Throws DeviceFault. */
  async begin(): Promise<void> {
    const { bus, at, kind, timers } = this.#parts;
    await bus.ask(at, commands.admit, [0]);
    await new Promise<void>((resolve) => timers.after(fallMs, resolve));
    if (kind === "bills") await bus.ask(at, commands.routeBill, [giveBack]);
    this.#values = await this.#read();
    const mask = this.#values.reduce((bits, cents, place) => (cents > 0 ? bits | (1 << place) : bits), 0);
    await bus.ask(at, commands.places, [mask & 0xff, mask >> 8]);
    if (kind === "bills") await bus.ask(at, commands.billMode, [3]);
    await this.#catchUp();
    if (this.#open) await this.#admit(true);
  }

  async admit(open: boolean): Promise<void> {
    this.#open = open;
    await this.#admit(open);
    if (open) return;
    await new Promise<void>((resolve) => this.#parts.timers.after(fallMs, resolve));
    await this.look();
    if (this.#counter("open") === 1) await this.#parts.taken({ position: this.#position({ open: 0 }), amounts: [] });
  }

  /** Reports new coins and notes. A change counts once two answers say the same. */
  async look(): Promise<void> {
    const first = await this.#events();
    if (first.counter === this.#counter("events")) return this.#lookWhetherOpen(first);
    const reply = await this.#sureEvents();
    const fresh = eventsSince(this.#counter("events") ?? 0, reply);
    if (fresh === undefined) return this.begin();
    await this.#report(reply, fresh);
  }

  /** Before its first event, only the closed slot shows that the device was without power. */
  async #lookWhetherOpen({ counter }: EventReply): Promise<void> {
    if (!this.#open || counter !== 0) return;
    const [open] = (await this.#parts.bus.sure(this.#parts.at, commands.isOpen)) ?? [1];
    if (((open ?? 1) & 1) === 0) await this.begin();
  }

  async #admit(open: boolean): Promise<void> {
    const { bus, at, taken } = this.#parts;
    // The opening is recorded before a coin can fall in: should the device lose its power while it is open, one may be missing.
    if (open && this.#counter("open") !== 1) await taken({ position: this.#position({ open: 1 }), amounts: [] });
    await bus.ask(at, commands.admit, [Number(open)]);
  }

  async #report(reply: EventReply, events: readonly MoneyEvent[], counted?: CountedCoins): Promise<void> {
    const { bus, at, kind, taken, backAsked } = this.#parts;
    const amounts = events.filter((event) => isMoney(kind, event)).map(([place]) => this.#values[place - 1] ?? 0);
    const known = amounts.filter((cents) => cents > 0);
    const strange = amounts.length - known.length;
    const unseen = counted?.unseen ?? (strange > 0 ? strange : undefined);
    const before = this.#counter("accepted");
    const accepted = counted?.accepted ?? (before === undefined ? undefined : before + amounts.length);
    await taken({
      position: this.#position({ events: reply.counter, ...(accepted === undefined ? {} : { accepted }) }),
      amounts: known,
      ...(unseen === undefined ? {} : { unseen }),
    });
    if (kind === "coins" && events.some(([place, how]) => place === 0 && how === leverPressed)) backAsked();
    const [place, how] = events.at(-1) ?? [0, 0];
    if (kind === "bills" && place > 0 && how === 1) await bus.ask(at, commands.routeBill, [this.#open ? stack : giveBack]);
  }

  /** Compares the device's counters with those of the last report. The count of accepted coins outlives a loss of power. */
  async #catchUp(): Promise<void> {
    const { bus, at, kind } = this.#parts;
    const reply = await this.#sureEvents();
    const answer = await bus.sure(at, commands.accepted);
    const accepted = answer?.length === 3 ? numberIn(answer) : undefined;
    const [last, before] = [this.#counter("events"), this.#counter("accepted")];
    const all = last === undefined ? [] : eventsSince(last, reply);
    const fresh = all ?? eventsLeft(reply);
    const credits = fresh.filter((event) => isMoney(kind, event)).length;
    const missing = accepted === undefined || before === undefined || accepted < before ? undefined : accepted - before - credits;
    const mayBeSome = all === undefined && this.#counter("open") === 1 ? "some" : undefined;
    const unseen = missing === undefined ? mayBeSome : missing > 0 ? missing : undefined;
    const isNew = last !== reply.counter || (accepted !== undefined && before !== accepted);
    if (isNew)
      await this.#report(reply, fresh, {
        ...(accepted === undefined ? {} : { accepted }),
        ...(unseen === undefined ? {} : { unseen }),
      });
  }

  async #events(): Promise<EventReply> {
    const { bus, at, kind } = this.#parts;
    for (let strange = 0; strange < mostStrange; strange++) {
      const reply = eventReply((await bus.ask(at, kind === "coins" ? commands.coinEvents : commands.billEvents)) ?? new Uint8Array());
      if (reply) return reply;
    }
    throw new DeviceFault("broken", `ccTalk address ${at.address} tells no ${kind}`);
  }

  async #sureEvents(): Promise<EventReply> {
    let before = await this.#events();
    for (;;) {
      const again = await this.#events();
      if (JSON.stringify(again) === JSON.stringify(before)) return again;
      before = again;
    }
  }

  async #read(): Promise<readonly number[]> {
    const { bus, at, kind, country } = this.#parts;
    const scale =
      kind === "bills" ? numberIn(((await bus.sure(at, commands.scale, [...Buffer.from(country)])) ?? new Uint8Array()).slice(0, 2)) : 1;
    const values: number[] = [];
    for (let place = 1; place <= places; place++) {
      const name = await bus.sure(at, kind === "coins" ? commands.coinName : commands.billName, [place]);
      values.push((name && centsOf(name, country, scale)) ?? 0);
    }
    return values;
  }

  readonly #name = (counter: string): string => `${this.#parts.at.address}.${counter}`;
  readonly #counter = (counter: string): number | undefined => this.#parts.position()[this.#name(counter)];
  readonly #position = (changes: Readonly<Record<string, number>>): CashPosition => ({
    ...this.#parts.position(),
    ...Object.fromEntries(Object.entries(changes).map(([name, value]) => [this.#name(name), value])),
  });
}
