// Limits open connections by source address, so that one address cannot take them all.
import type { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import { peerAddressOf } from "./client-address.ts";

/** An address that many computers share gets this many times the limit, which is half of a listener's. */
const sharedAddressFactor = 4;

export class ConnectionLimiter {
  readonly #maxPerAddress: number;
  readonly #isShared: (address: string) => boolean;
  readonly #open = new Map<string, number>();

  constructor(maxPerAddress: number, isShared: (address: string) => boolean = () => false) {
    this.#isShared = isShared;
    this.#maxPerAddress = maxPerAddress;
  }

  /** Closes a connection that exceeds the limit, and counts the others until they close. */
  admit(socket: Socket): void {
    if (!this.count(peerAddressOf(socket), socket)) socket.destroy();
  }

  /** Counts a connection or a response until it closes. Returns false if the address is at its limit. */
  count(address: string, stream: Pick<EventEmitter, "once">): boolean {
    const hasRoom = this.#enter(address);
    if (hasRoom) stream.once("close", () => this.#leave(address));
    return hasRoom;
  }

  /** Counts some work until it ends. Returns undefined, without running it, if the address is at its limit. */
  during<T>(address: string, work: () => Promise<T>): Promise<T> | undefined {
    return this.#enter(address) ? work().finally(() => this.#leave(address)) : undefined;
  }

  #enter(address: string): boolean {
    const open = this.#open.get(address) ?? 0;
    if (open >= this.#maxPerAddress * (this.#isShared(address) ? sharedAddressFactor : 1)) return false;
    this.#open.set(address, open + 1);
    return true;
  }

  #leave(address: string): void {
    const left = (this.#open.get(address) ?? 1) - 1;
    if (left > 0) this.#open.set(address, left);
    else this.#open.delete(address);
  }
}
