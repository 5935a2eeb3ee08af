// A clock for boxes and printers that talk over real sockets in one process. It moves only while they are quiet.
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { waitForNextTurn } from "#runtime/event-loop.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const channels = ["net.client.socket", "net.server.socket"];
const tickMs = 250;
/** Bytes on the loopback interface arrive within a turn of the event loop, and an answer takes a few more. */
const quietTurns = 8;

export class QuietTime implements Disposable {
  readonly clock = new ManualClock();
  readonly #sockets = new Set<Socket>();
  #events = 0;

  constructor() {
    for (const channel of channels) subscribe(channel, this.#watch);
  }

  readonly #watch = (message: unknown): void => {
    const { socket } = message as { readonly socket: Socket };
    this.#events += 1;
    this.#sockets.add(socket);
    socket.once("close", () => {
      this.#events += 1;
      this.#sockets.delete(socket);
    });
  };

  /** Breaks every connection at both ends, so that the bytes on their way are lost. */
  dropLines(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #describeTraffic(): string {
    return `${this.#events} ${[...this.#sockets].map(({ bytesRead, bytesWritten }) => bytesRead + bytesWritten)}`;
  }

  /** Lets sockets and files come to rest, and then moves the clock a little. Calls `onTurn` at every turn. */
  async tick(onTurn: () => void = () => undefined): Promise<void> {
    for (let quiet = 0; quiet < (this.#sockets.size > 0 ? quietTurns : 2);) {
      const before = this.#describeTraffic();
      await waitForNextTurn();
      onTurn();
      const awaitsDisk = process.getActiveResourcesInfo().some((kind) => /^(FSReq|CloseReq)/.test(kind));
      quiet = awaitsDisk || before !== this.#describeTraffic() ? 0 : quiet + 1;
    }
    this.clock.advance(tickMs);
  }

  [Symbol.dispose](): void {
    for (const channel of channels) unsubscribe(channel, this.#watch);
  }
}
