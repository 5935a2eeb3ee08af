// The ccTalk devices of the demonstration: a coin acceptor, a bill validator and a hopper that answer bytes with bytes. They imitate no model;
// the drivers are tested against `test/fakes/cctalk/`.
import { type Check, decode, encode, type MoneyEvent } from "./codec.ts";

/** Places of the acceptor, in cents: 5 cents to 2 euros. */
const coins = [5, 10, 20, 50, 100, 200] as const;
/** Places of the validator, in euros. */
const bills = [5, 10, 20] as const;

const remembered = 5;
const pauseMs = 50;
/** Coins closer to each other fall back: the memory of events holds what fits into a second. */
const apartMs = 300;
/** Without a question for so long it takes nothing. */
const watchedMs = 1_000;

const textOf = (text: string): number[] => [...Buffer.from(text, "latin1")];
const threeBytes = (n: number): number[] => [n & 0xff, (n >> 8) & 0xff, (n >> 16) & 0xff];
const noEvents: readonly MoneyEvent[] = Array.from({ length: remembered }, () => [0, 0] as const);

/** Parts that the acceptor and the validator share. */
abstract class MoneyDevice {
  readonly at: number;
  readonly check: Check;
  protected counter = 0;
  protected events = noEvents;
  protected admits = false;
  protected mask = 0;
  protected accepted = 0;
  #askedAt = 0;

  constructor(at: number, check: Check) {
    this.at = at;
    this.check = check;
  }

  /** Data of the answer; undefined: refused. */
  answer(header: number, data: Uint8Array, now: number): readonly number[] | undefined {
    this.#askedAt = now;
    if (header === 254) return [];
    if (header === 228) this.admits = ((data[0] ?? 0) & 1) === 1;
    if (header === 230) return [this.mask & 0xff, this.mask >> 8];
    if (header === 231) this.mask = (data[0] ?? 0) | ((data[1] ?? 0) << 8);
    if (header === 225) return threeBytes(this.accepted);
    return header === 228 || header === 231 ? [] : this.answerOwnCommand(header, data);
  }

  protected abstract answerOwnCommand(header: number, data: Uint8Array): readonly number[] | undefined;

  protected takes(place: number, now: number): boolean {
    return this.admits && now - this.#askedAt <= watchedMs && (this.mask & (1 << (place - 1))) !== 0;
  }

  protected add(event: MoneyEvent): void {
    this.counter = this.counter === 255 ? 1 : this.counter + 1;
    this.events = [event, ...this.events].slice(0, remembered);
  }

  protected told(): readonly number[] {
    return [this.counter, ...this.events.flat()];
  }
}

class Acceptor extends MoneyDevice {
  #lastAt = Number.NEGATIVE_INFINITY;

  insert(cents: number, now: number): boolean {
    if (now - this.#lastAt < apartMs) return false;
    this.#lastAt = now;
    const place = coins.indexOf(cents as (typeof coins)[number]) + 1;
    const isTaken = place > 0 && this.takes(place, now);
    this.add(isTaken ? [place, 0] : [0, place > 0 ? 2 : 1]);
    if (isTaken) this.accepted += 1;
    return isTaken;
  }

  protected answerOwnCommand(header: number, [place = 0]: Uint8Array): readonly number[] | undefined {
    if (header === 229) return this.told();
    if (header !== 184) return undefined;
    const cents = coins[place - 1];
    return textOf(cents === undefined ? "......" : `EU${String(cents).padStart(3, "0")}A`);
  }
}

class Validator extends MoneyDevice {
  #escrow = 0;

  insert(cents: number, now: number): boolean {
    const place = bills.indexOf((cents / 100) as (typeof bills)[number]) + 1;
    const isTaken = place > 0 && this.#escrow === 0 && this.takes(place, now);
    this.add(isTaken ? [place, 1] : [0, 2]);
    if (isTaken) this.#escrow = place;
    return isTaken;
  }

  protected answerOwnCommand(header: number, data: Uint8Array): readonly number[] | undefined {
    if (header === 159) return this.told();
    if (header === 156) return [100, 0, 2];
    if (header === 153) return [];
    if (header === 157) {
      const euros = bills[(data[0] ?? 0) - 1];
      return textOf(euros === undefined ? "......." : `EU${String(euros).padStart(4, "0")}A`);
    }
    if (header !== 154) return undefined;
    if (this.#escrow === 0) return [254];
    if (data[0] === 1) this.accepted += 1;
    this.add(data[0] === 1 ? [this.#escrow, 0] : [0, 1]);
    this.#escrow = 0;
    return [];
  }
}

class CoinHopper {
  readonly at: number;
  readonly check: Check = "sum";
  readonly cents: number;
  coins: number;
  given = 0;
  #enabled = false;

  constructor(at: number, cents: number, filled: number) {
    this.at = at;
    this.cents = cents;
    this.coins = filled;
  }

  answer(header: number, data: Uint8Array): readonly number[] | undefined {
    if (header === 171) return textOf(`EU${String(this.cents).padStart(3, "0")}A`);
    if (header === 242) return [7, 0, 0];
    if (header === 168) return threeBytes(this.given);
    if (header === 166) return [1, 0, 0, 0];
    if (header === 164) {
      this.#enabled = data[0] === 165;
      return [];
    }
    if (header !== 167 || !this.#enabled || data[0] !== 7) return undefined;
    const out = Math.min(this.coins, data.at(-1) ?? 0);
    this.coins -= out;
    this.given += out;
    return [];
  }
}

/** Devices of one place: all hear all, and their line sends back what it is given. */
export class CashMachine {
  readonly hopper = new CoinHopper(3, 50, 40);
  readonly #acceptor = new Acceptor(2, "sum");
  readonly #validator = new Validator(40, "crc");
  readonly #now: () => number;
  #heard: number[] = [];
  #heardAt = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Bytes on the line after these: their echo, and the answer. */
  hear(bytes: Uint8Array): Uint8Array {
    const out = [...bytes];
    // Half a frame before a pause was noise, or a cable that was pulled.
    if (this.#now() - this.#heardAt > pauseMs) this.#heard = [];
    this.#heardAt = this.#now();
    this.#heard.push(...bytes);
    for (;;) {
      const device = [this.#acceptor, this.#validator, this.hopper].find(({ at }) => at === this.#heard[0]);
      const frame = decode(Uint8Array.from(this.#heard), device?.check ?? "sum");
      if (frame === undefined) return Uint8Array.from(out);
      this.#heard = frame === "damaged" ? [] : this.#heard.slice(frame.length);
      if (frame === "damaged" || !device) continue;
      const data = device.answer(frame.header, frame.data, this.#now());
      out.push(
        ...encode(
          { to: 1, header: data ? 0 : 5, data: Uint8Array.from(data ?? []) },
          device.check,
          device.at,
        ),
      );
    }
  }

  /** Drops a coin or note in. Answers whether it stays. */
  insert(cents: number): boolean {
    return cents < 500
      ? this.#acceptor.insert(cents, this.#now())
      : this.#validator.insert(cents, this.#now());
  }
}
