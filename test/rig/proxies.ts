// Implements the links with loopback proxies, without root. The boxes reach each other through a proxy, which
// identifies the calling box by its process and so can cut each link separately.
import { once } from "node:events";
import { connect, createServer, type Server, type Socket } from "node:net";
import { systemClock } from "#runtime/clock.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { CallerFinder } from "./callers.ts";
import type { Links } from "./links.ts";

const loopback = "127.0.0.1";

export interface CountingLinks extends Links {
  /** Returns the total bytes exchanged between two boxes, in both directions. */
  crossed(one: number, other: number): number;
  /** Returns the `host:port` at which the others reach box `i`. */
  addressOf(i: number): string;
}

export const proxyLinks = (outside = loopback): CountingLinks => new ProxyLinks(outside);

interface Line {
  readonly from: number;
  readonly to: number;
  readonly asking: Socket;
  /**
   * Socket to the target box. Unset if the link was cut when the connection arrived; the caller then never
   * gets a response.
   */
  readonly answering?: Socket;
}

interface Arrival {
  readonly to: number;
  readonly port: number;
  readonly asking: Socket;
  /** When it arrived, on the monotonic clock. */
  readonly at: number;
}

/** Time for which new connections are batched, because reading the kernel's connection table takes 10 ms. */
const batchMs = 20;

class ProxyLinks implements CountingLinks {
  readonly kind = "proxies on loopback";
  readonly outside: string;
  readonly #peerPorts: number[] = [];
  readonly #arrivals: Arrival[] = [];
  readonly #servers: Server[] = [];
  readonly #processes = new Map<number, () => readonly (number | undefined)[]>();
  readonly #lines = new Set<Line>();
  readonly #cuts = new Set<string>();
  /** Byte counts of closed connections, by pair of boxes. */
  readonly #crossed = new Map<string, number>();
  /** The subnet depends on the process id, because several rigs may share a machine. */
  readonly #net = `127.77.${process.pid % 250}`;
  readonly #callers = new CallerFinder();
  #onDelay: ((since: number) => void) | undefined;
  #identifying: Promise<void> | undefined;
  #isClosed = false;

  constructor(outside: string) {
    this.outside = outside;
  }

  addressOf(i: number): string {
    return `${this.#host(i)}:${this.#peerPorts[i]}`;
  }

  async place(i: number): ReturnType<Links["place"]> {
    const peers = await freePort();
    this.#peerPorts[i] = peers;
    const etcdPeers = await freePort();
    const etcdClient = await freePort();
    for (const port of [peers, etcdPeers]) await this.#stand(i, port);
    return {
      config: `cluster: { listen: "${loopback}:${peers}", address: ${this.#host(i)}, etcdPeers: "${loopback}:${etcdPeers}", etcdClient: ${etcdClient} }\n`,
      listen: { http: `${loopback}:${await freePort()}`, ipp: `${loopback}:${await freePort()}` },
      under: [],
    };
  }

  trackProcesses(i: number, processes: () => readonly (number | undefined)[]): void {
    this.#processes.set(i, processes);
  }

  followDelays(listener: (since: number) => void): void {
    this.#onDelay = listener;
  }

  async cut(from: number, to: number): Promise<void> {
    this.#cuts.add(`${from} ${to}`);
    for (const line of this.#lines) this.#pauseCutDirections(line);
  }

  crossed(one: number, other: number): number {
    const between = [...this.#lines].filter(({ from, to }) => toPairKey(from, to) === toPairKey(one, other));
    return between.reduce(
      (sum, { asking }) => sum + bytesOf(asking),
      this.#crossed.get(toPairKey(one, other)) ?? 0,
    );
  }

  async heal(): Promise<void> {
    this.#cuts.clear();
    for (const { asking, answering } of this.#lines) {
      if (answering) pipeBothWays(asking, answering);
      else asking.destroy();
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const server of this.#servers) server.close();
    for (const { asking } of [...this.#lines, ...this.#arrivals.splice(0)]) asking.destroy();
    await this.#identifying;
    await this.#callers.close();
  }

  readonly #host = (i: number): string => `${this.#net}.${i + 1}`;
  readonly #isCut = (from: number, to: number): boolean => this.#cuts.has(`${from} ${to}`);

  async #stand(to: number, port: number): Promise<void> {
    const server = createServer({ pauseOnConnect: true }, (asking) =>
      this.#queueArrival({ to, port, asking, at: systemClock.monotonic() }),
    );
    server.listen(port, this.#host(to));
    await once(server, "listening");
    this.#servers.push(server);
  }

  #queueArrival(arrival: Arrival): void {
    arrival.asking.on("error", () => undefined);
    this.#arrivals.push(arrival);
    this.#identifying ??= this.#identifyCallers();
  }

  /**
   * Looks up the calling boxes in batches, because an etcd reconnects to an absent peer faster than the kernel's
   * table of connections can be read.
   */
  async #identifyCallers(): Promise<void> {
    for (;;) {
      await systemClock.sleep(batchMs);
      const batch = this.#arrivals.splice(0);
      const [first] = batch;
      if (!first) break;
      const callers = await this.#callers.find({
        ports: batch.map(({ asking }) => asking.remotePort ?? 0),
        processes: [...this.#processes].flatMap(([box, list]) =>
          list().flatMap((pid) => (pid === undefined ? [] : { box, pid })),
        ),
      });
      this.#onDelay?.(first.at);
      for (const [n, arrival] of batch.entries()) this.#connect(arrival, callers[n]);
    }
    this.#identifying = undefined;
  }

  #connect({ to, port, asking }: Arrival, from: number | undefined): void {
    // The caller is not a box, but another process such as a test probing the port.
    if (from === undefined || asking.destroyed || this.#isClosed) return void asking.destroy();
    if (this.#isCut(from, to) || this.#isCut(to, from)) return this.#keep({ from, to, asking });
    // Connect from the calling box's address, because etcd checks the certificate against the source address.
    const answering = connect({ host: loopback, port, localAddress: this.#host(from) });
    answering.once("connect", () => {
      pipeBothWays(asking, answering);
      for (const socket of [asking, answering]) socket.setNoDelay(true);
      this.#pauseCutDirections(line);
    });
    const line: Line = { from, to, asking, answering };
    this.#keep(line);
  }

  #keep(line: Line): void {
    this.#lines.add(line);
    const { asking, answering } = line;
    const between = toPairKey(line.from, line.to);
    const over = (): void => {
      // Across a cut link, a box must not learn that the other end has closed.
      if (this.#isCut(line.from, line.to) || this.#isCut(line.to, line.from)) return;
      if (this.#lines.delete(line))
        this.#crossed.set(between, (this.#crossed.get(between) ?? 0) + bytesOf(asking));
      asking.destroy();
      answering?.destroy();
    };
    for (const socket of [asking, answering]) socket?.on("error", () => undefined).on("close", over);
  }

  /** Pauses each direction of the connection that is cut. */
  #pauseCutDirections({ from, to, asking, answering }: Line): void {
    if (!answering) return;
    if (this.#isCut(from, to)) asking.unpipe(answering).pause();
    if (this.#isCut(to, from)) answering.unpipe(asking).pause();
  }
}

const toPairKey = (one: number, other: number): string => [one, other].sort().join(" ");
const bytesOf = ({ bytesRead, bytesWritten }: Socket): number => bytesRead + bytesWritten;

/** Pipes two sockets to each other. Unpipes first, because piping twice would duplicate all data. */
function pipeBothWays(one: Socket, other: Socket): void {
  one.unpipe(other).pipe(other);
  other.unpipe(one).pipe(one);
}
