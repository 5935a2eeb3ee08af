// The line that all ccTalk devices of a place share: one question at a time, its echo dropped, asked again where no whole answer came.
import type { Timers } from "../../contract.ts";
import { DeviceFault } from "../../faults.ts";
import { type Check, decode, encode, host } from "./codec.ts";

export interface BusAddress {
  readonly address: number;
  readonly check: Check;
}

/** A device answers within 100 ms; adapters and busy machines take their time. */
const answerMs = 400;
const tries = 3;
/** Pause before a busy device is asked again; and after no whole answer, so that the rest of one is not taken for the next. */
const [busyMs, restMs] = [200, 50];

/** Headers of answers; any other says that the device is busy. */
const [done, refused] = [0, 5];

/** Asks the devices on one ccTalk line, each question after the one before. */
export class Bus {
  readonly #timers: Timers;
  readonly #write: (bytes: Uint8Array) => Promise<void>;
  #last: Promise<unknown> = Promise.resolve();
  #heard: (bytes: Uint8Array) => void = () => undefined;

  constructor(timers: Timers, write: (bytes: Uint8Array) => Promise<void>) {
    this.#timers = timers;
    this.#write = write;
  }

  /** Takes bytes from the line. */
  readonly hear = (bytes: Uint8Array): void => this.#heard(bytes);

  /** Data of the answer; undefined: the device does not know the command. `once`: never asked again. Throws DeviceFault. */
  ask(to: BusAddress, header: number, data: readonly number[] = [], once = false): Promise<Uint8Array | undefined> {
    const asked = this.#last.then(() => this.#ask(to, header, Uint8Array.from(data), once));
    this.#last = asked.catch(() => undefined);
    return asked;
  }

  /** The same, read until two answers are equal: the sum of a frame is one byte, and noise passes it once in 256 times. */
  async sure(to: BusAddress, header: number, data: readonly number[] = []): Promise<Uint8Array | undefined> {
    let before = await this.ask(to, header, data);
    for (;;) {
      const again = await this.ask(to, header, data);
      if (String(again) === String(before)) return again;
      before = again;
    }
  }

  async #ask(to: BusAddress, header: number, data: Uint8Array, once: boolean): Promise<Uint8Array | undefined> {
    for (let attempt = 1; attempt <= (once ? 1 : tries); attempt++) {
      const answer = await this.#exchange(encode({ to: to.address, header, data }, to.check), to.check);
      if (answer?.header === done) return answer.data;
      if (answer?.header === refused) return undefined;
      await new Promise<void>((resolve) => this.#timers.after(answer ? busyMs : restMs, resolve));
    }
    throw new DeviceFault("gone", `ccTalk address ${to.address} does not answer`);
  }

  /** undefined: no whole answer in time. Adapters send back what they were given; others do not. */
  async #exchange(question: Uint8Array, check: Check): Promise<{ readonly header: number; readonly data: Uint8Array } | undefined> {
    const { promise, resolve } = Promise.withResolvers<{ header: number; data: Uint8Array } | undefined>();
    let bytes: number[] = [];
    this.#heard = (more) => {
      bytes.push(...more);
      if (bytes[0] !== host && question.every((byte, i) => bytes[i] === byte)) bytes = bytes.slice(question.length);
      const answer = bytes[0] === host ? decode(Uint8Array.from(bytes), check) : undefined;
      if (answer === undefined) return;
      this.#heard = () => undefined;
      resolve(answer === "damaged" || answer.length !== bytes.length ? undefined : answer);
    };
    const cancel = this.#timers.after(answerMs, () => resolve(undefined));
    await this.#write(question);
    const answer = await promise;
    cancel();
    this.#heard = () => undefined;
    return answer;
  }
}
