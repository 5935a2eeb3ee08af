// Keeps one address, or senders who send next to nothing, from holding all connections of the SMTP listener.
import type { Socket } from "node:net";
import type { Clock } from "#runtime/clock.ts";
import { peerAddressOf } from "#runtime/network/client-address.ts";
import { ConnectionLimiter } from "#runtime/network/connection-limiter.ts";
import { type PaceLimits, SenderPace } from "#runtime/network/sender-pace.ts";

export const maxClients = 20;
/** Only the bytes of a mail count, so commands alone keep no connection open. */
const limits: PaceLimits = { idleMs: 120_000, minBytesPerSecond: 512, maxLagMs: 120_000 };

/** The other end of a connection. The library's sessions name it, but not their socket. */
interface Peer {
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
}

const keyOf = (peer: Peer): string => {
  const address = peerAddressOf(peer).replace(/%.*/, "");
  // The library has its own spelling of IPv6 addresses.
  return `${URL.parse(`smtp://[${address}]`)?.host ?? address} ${peer.remotePort}`;
};

export class SmtpClients {
  readonly #clock: Clock;
  readonly #limiter = new ConnectionLimiter(maxClients / 2);
  readonly #paces = new Map<string, SenderPace>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(socket: Socket): void {
    if (!this.#limiter.count(peerAddressOf(socket), socket)) return;
    const key = keyOf(socket);
    const pace = new SenderPace(this.#clock, limits, () => socket.destroy());
    this.#paces.set(key, pace);
    pace.wait();
    socket.once("close", () => {
      pace.stop();
      this.#paces.delete(key);
    });
  }

  /** Returns undefined for a connection that is closed, or one too many of its address. */
  paceOf(peer: Peer): SenderPace | undefined {
    return this.#paces.get(keyOf(peer));
  }
}
