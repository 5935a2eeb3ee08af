// The serial bus that all ccTalk devices of a terminal share. Sends one request at a time, ignores the
// request's echo on the bus, and retries if no complete reply arrives.
import type { Timers } from "#devices/driver-interface.ts";
import { DeviceFault } from "#devices/faults.ts";
import type { PaymentFaultCode } from "../faults.ts";
import { sleep } from "../sleep.ts";
import { type CctalkFrame, type ChecksumKind, decodeFrame, encodeFrame, hostAddress } from "./codec.ts";

export interface BusAddress {
  readonly address: number;
  readonly check: ChecksumKind;
}

/** The data of an ACK, "refused" for a NAK, or "silent" if no complete reply came. */
type Reply = Uint8Array | "refused" | "silent";

/** A device replies within 100 ms; the rest is margin for adapters and busy machines. */
const replyMs = 400;
const maxTries = 3;
/** Pause after a damaged reply, so that its remaining bytes are not mistaken for the next reply. */
const drainMs = 50;
const busyMs = 200;
const maxBusyReplies = 25;
const maxReadings = 10;

const replies = { ack: 0, nak: 5, busy: 6 } as const;
export const simplePoll = 254;
export const lineSettings = { baudRate: 9600, dataBits: 8, parity: "none", stopBits: 1 } as const;

export const faultAt = ({ address }: BusAddress, code: PaymentFaultCode): DeviceFault =>
  new DeviceFault(code, String(address));

/** Sends requests to the devices on one ccTalk bus, one at a time. All methods throw DeviceFault. */
export class CctalkBus {
  /** Counts the requests that got no reply, or a damaged one, even if a retry then succeeded. */
  missedReplies = 0;
  readonly #timers: Timers;
  readonly #write: (bytes: Uint8Array) => Promise<void>;
  /** Optional commands that a device did not answer, each as `<device address>.<command number>`. */
  readonly #missing = new Set<string>();
  /** Optional commands that a device has answered before, so that silence now is a fault. */
  readonly #present = new Set<string>();
  #queue: Promise<unknown> = Promise.resolve();
  #onBytes: (bytes: Uint8Array) => void = () => undefined;

  constructor(timers: Timers, write: (bytes: Uint8Array) => Promise<void>) {
    this.#timers = timers;
    this.#write = write;
  }

  /** Receives bytes from the serial line. */
  readonly receive = (bytes: Uint8Array): void => this.#onBytes(bytes);

  /**
   * Sends a request, by default with up to three attempts. After a BUSY reply it waits and resends, because the
   * device has not acted on the request.
   */
  send(to: BusAddress, header: number, data: readonly number[] = [], tries = maxTries): Promise<Reply> {
    const reply = this.#queue.then(() => this.#send(to, header, Uint8Array.from(data), tries));
    this.#queue = reply.catch(() => undefined);
    return reply;
  }

  /** Sends a command that the device must carry out. */
  async require(to: BusAddress, header: number, data: readonly number[] = []): Promise<Uint8Array> {
    const reply = await this.send(to, header, data);
    if (typeof reply === "string") throw faultAt(to, reply === "silent" ? "cctalk-silent" : "cctalk-refuses");
    return reply;
  }

  /**
   * Sends a command that not every device supports. Returns undefined if the device refuses the command, or
   * ignores it while still answering other commands. A command that a device ignored is never sent to that
   * device again.
   */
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
    const request = encodeFrame({ to: to.address, header, data }, to.check);
    let busyReplies = 0;
    for (let failures = 0; failures < tries;) {
      const reply = await this.#exchange(request, to);
      if (reply?.header === replies.ack) return reply.data;
      if (reply?.header === replies.nak) return "refused";
      if (reply === undefined) this.missedReplies++;
      const isBusy = reply?.header === replies.busy;
      if (!isBusy) failures++;
      else if (++busyReplies === maxBusyReplies) throw faultAt(to, "cctalk-busy");
      await sleep(this.#timers, isBusy ? busyMs : drainMs);
    }
    return "silent";
  }

  /**
   * Sends a request once. Returns undefined if no complete reply from this device arrives in time. Skips the
   * echo that some adapters send.
   */
  async #exchange(request: Uint8Array, { address, check }: BusAddress): Promise<CctalkFrame | undefined> {
    const { promise, resolve } = Promise.withResolvers<CctalkFrame | undefined>();
    let bytes: number[] = [];
    this.#onBytes = (chunk) => {
      bytes.push(...chunk);
      if (bytes[0] !== hostAddress && request.every((byte, i) => bytes[i] === byte))
        bytes = bytes.slice(request.length);
      const reply = bytes[0] === hostAddress ? decodeFrame(Uint8Array.from(bytes), check) : undefined;
      if (reply === undefined) return;
      this.#onBytes = () => undefined;
      const isFromAnother = check === "sum" && bytes[2] !== address;
      resolve(reply === "damaged" || reply.length !== bytes.length || isFromAnother ? undefined : reply);
    };
    const cancel = this.#timers.after(replyMs, () => resolve(undefined));
    try {
      await this.#write(request);
      return await promise;
    } finally {
      cancel();
      this.#onBytes = () => undefined;
    }
  }
}

/**
 * Reads until two consecutive results are equal, because a frame's checksum is one byte and lets noise
 * through once in 256 times.
 */
export async function readTwice<T>(from: BusAddress, read: () => Promise<T>): Promise<T> {
  let before = await read();
  for (let readings = 1; readings < maxReadings; readings++) {
    const again = await read();
    if (JSON.stringify(again) === JSON.stringify(before)) return again;
    before = again;
  }
  throw faultAt(from, "cctalk-silent");
}
