// The line that all ccTalk devices of a place share: one request at a time, its echo dropped, repeated where no whole reply came.
import type { Timers } from "../../contract.ts";
import { DeviceFault } from "../../faults.ts";
import type { PaymentFaultCode } from "../faults.ts";
import { sleep } from "../sleep.ts";
import { type Check, decode, encode, type Frame, host } from "./codec.ts";

export interface BusAddress {
  readonly address: number;
  readonly check: Check;
}

/** Data of an ACK, a NAK, or no whole reply. */
type Reply = Uint8Array | "refused" | "silent";

/** A device replies within 100 ms; adapters and busy machines take their time. */
const replyMs = 400;
const maxTries = 3;
/** Pause after a damaged reply, so that its rest is not taken for the next one. */
const restMs = 50;
const busyMs = 200;
const maxBusyReplies = 25;
const maxReadings = 10;

const replies = { ack: 0, nak: 5, busy: 6 } as const;
const simplePoll = 254;

export const faultAt = ({ address }: BusAddress, code: PaymentFaultCode): DeviceFault =>
  new DeviceFault(code, String(address));

/** Sends requests to the devices on one ccTalk line, each after the one before. All methods throw DeviceFault. */
export class Bus {
  readonly #timers: Timers;
  readonly #write: (bytes: Uint8Array) => Promise<void>;
  /** Optional commands at which a device stayed silent, as `address.header`. */
  readonly #missing = new Set<string>();
  /** Optional commands that a device has answered: silence at these is a fault. */
  readonly #present = new Set<string>();
  #last: Promise<unknown> = Promise.resolve();
  #heard: (bytes: Uint8Array) => void = () => undefined;

  constructor(timers: Timers, write: (bytes: Uint8Array) => Promise<void>) {
    this.#timers = timers;
    this.#write = write;
  }

  /** Takes bytes from the line. */
  readonly hear = (bytes: Uint8Array): void => this.#heard(bytes);

  /** Sends a request, by default up to three times. BUSY is waited out: the device has not acted on it. */
  send(to: BusAddress, header: number, data: readonly number[] = [], tries = maxTries): Promise<Reply> {
    const reply = this.#last.then(() => this.#send(to, header, Uint8Array.from(data), tries));
    this.#last = reply.catch(() => undefined);
    return reply;
  }

  /** Sends a command that the device must carry out. */
  async require(to: BusAddress, header: number, data: readonly number[] = []): Promise<Uint8Array> {
    const reply = await this.send(to, header, data);
    if (typeof reply === "string") throw faultAt(to, reply === "silent" ? "cctalk-silent" : "cctalk-refuses");
    return reply;
  }

  /** Sends an optional command. Undefined: it is refused, or met with silence by a device that is there, and then not sent again. */
  async optional(
    to: BusAddress,
    header: number,
    data: readonly number[] = [],
  ): Promise<Uint8Array | undefined> {
    const command = `${to.address}.${header}`;
    if (this.#missing.has(command)) return undefined;
    let reply = await this.send(to, header, data, maxTries - 1);
    if (reply === "silent") {
      await this.require(to, simplePoll);
      reply = await this.send(to, header, data, 1);
    }
    if (reply !== "silent") {
      this.#present.add(command);
      return reply === "refused" ? undefined : reply;
    }
    if (this.#present.has(command)) throw faultAt(to, "cctalk-silent");
    await this.require(to, simplePoll);
    this.#missing.add(command);
    return undefined;
  }

  async #send(to: BusAddress, header: number, data: Uint8Array, tries: number): Promise<Reply> {
    const request = encode({ to: to.address, header, data }, to.check);
    let busyReplies = 0;
    for (let failures = 0; failures < tries; ) {
      const reply = await this.#exchange(request, to);
      if (reply?.header === replies.ack) return reply.data;
      if (reply?.header === replies.nak) return "refused";
      const isBusy = reply?.header === replies.busy;
      if (!isBusy) failures++;
      else if (++busyReplies === maxBusyReplies) throw faultAt(to, "cctalk-busy");
      await sleep(this.#timers, isBusy ? busyMs : restMs);
    }
    return "silent";
  }

  /** Undefined: no whole reply of this device in time. Some adapters send back what they were given; others do not. */
  async #exchange(request: Uint8Array, { address, check }: BusAddress): Promise<Frame | undefined> {
    const { promise, resolve } = Promise.withResolvers<Frame | undefined>();
    let bytes: number[] = [];
    this.#heard = (more) => {
      bytes.push(...more);
      if (bytes[0] !== host && request.every((byte, i) => bytes[i] === byte))
        bytes = bytes.slice(request.length);
      const reply = bytes[0] === host ? decode(Uint8Array.from(bytes), check) : undefined;
      if (reply === undefined) return;
      this.#heard = () => undefined;
      const isFromAnother = check === "sum" && bytes[2] !== address;
      resolve(reply === "damaged" || reply.length !== bytes.length || isFromAnother ? undefined : reply);
    };
    const cancel = this.#timers.after(replyMs, () => resolve(undefined));
    try {
      await this.#write(request);
      return await promise;
    } finally {
      cancel();
      this.#heard = () => undefined;
    }
  }
}

/** Reads until two results are equal: the sum of a frame is one byte, and noise passes it once in 256 times. */
export async function readTwice<T>(from: BusAddress, read: () => Promise<T>): Promise<T> {
  let before = await read();
  for (let readings = 1; readings < maxReadings; readings++) {
    const again = await read();
    if (JSON.stringify(again) === JSON.stringify(before)) return again;
    before = again;
  }
  throw faultAt(from, "cctalk-silent");
}
