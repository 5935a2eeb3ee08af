// Lines between the boxes as proxies on loopback, without root: each box is known to the others by an address where a proxy stands before
// its ports. The process at the other end of a connection shows which box it is, so that one line can be cut and not the next.
import { once } from "node:events";
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import { connect, createServer, type Server, type Socket } from "node:net";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { freePort } from "../fakes/free-port.ts";
import type { Links } from "./links.ts";

const loopback = "127.0.0.1";

export interface CountingLinks extends Links {
  /** Bytes of all lines between the two boxes so far, both ways. */
  crossed(one: number, other: number): number;
}

export const proxyLinks = (): CountingLinks => new ProxyLinks();

interface Line {
  readonly from: number;
  readonly to: number;
  readonly asking: Socket;
  /** Absent: a line was cut when it was asked for, and nothing ever came back. */
  readonly answering?: Socket;
}

interface Arrival {
  readonly to: number;
  readonly port: number;
  readonly asking: Socket;
}

/** Time for which arrivals are gathered. Reading the table of connections takes 10 ms. */
const togetherMs = 20;

class ProxyLinks implements CountingLinks {
  readonly kind = "proxies on loopback";
  readonly outside = loopback;
  readonly #arrivals: Arrival[] = [];
  readonly #servers: Server[] = [];
  readonly #processes = new Map<number, () => readonly (number | undefined)[]>();
  readonly #lines = new Set<Line>();
  readonly #cuts = new Set<string>();
  /** Bytes of lines that are over, by the two boxes. */
  readonly #crossed = new Map<string, number>();
  /** Several sites may stand on one machine. */
  readonly #net = `127.77.${process.pid % 250}`;

  async place(i: number): ReturnType<Links["place"]> {
    const peers = await freePort();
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

  async cut(from: number, to: number): Promise<void> {
    this.#cuts.add(`${from} ${to}`);
    for (const line of this.#lines) this.#hold(line);
  }

  crossed(one: number, other: number): number {
    const between = [...this.#lines].filter(({ from, to }) => pair(from, to) === pair(one, other));
    return between.reduce(
      (sum, { asking }) => sum + bytesOf(asking),
      this.#crossed.get(pair(one, other)) ?? 0,
    );
  }

  async heal(): Promise<void> {
    this.#cuts.clear();
    for (const { asking, answering } of this.#lines) {
      if (answering) join(asking, answering);
      else asking.destroy();
    }
  }

  async close(): Promise<void> {
    for (const server of this.#servers) server.close();
    for (const { asking } of [...this.#lines, ...this.#arrivals.splice(0)]) asking.destroy();
  }

  readonly #host = (i: number): string => `${this.#net}.${i + 1}`;
  readonly #isCut = (from: number, to: number): boolean => this.#cuts.has(`${from} ${to}`);

  async #stand(to: number, port: number): Promise<void> {
    const server = createServer({ pauseOnConnect: true }, (asking) => this.#arrived({ to, port, asking }));
    server.listen(port, this.#host(to));
    await once(server, "listening");
    this.#servers.push(server);
  }

  /** One reading of the table serves all that arrive together: etcds dial one that is not there yet faster than the table is read. */
  #arrived(arrival: Arrival): void {
    arrival.asking.on("error", () => undefined);
    if (this.#arrivals.push(arrival) > 1) return;
    systemClock.after(togetherMs, () => {
      const table = readFileSync("/proc/net/tcp", "latin1");
      for (const each of this.#arrivals.splice(0)) this.#connected(each, table);
    });
  }

  #connected({ to, port, asking }: Arrival, table: string): void {
    const from = this.#whoHolds(inodeOf(asking.remotePort ?? 0, table));
    // Another process of this machine, such as a test that knocks.
    if (from === undefined) return void asking.destroy();
    if (this.#isCut(from, to) || this.#isCut(to, from)) return this.#keep({ from, to, asking });
    // From its own address: etcd looks whether a certificate is for where it comes from.
    const answering = connect({ host: loopback, port, localAddress: this.#host(from) });
    answering.once("connect", () => {
      join(asking, answering);
      for (const socket of [asking, answering]) socket.setNoDelay(true);
      this.#hold(line);
    });
    const line: Line = { from, to, asking, answering };
    this.#keep(line);
  }

  #keep(line: Line): void {
    this.#lines.add(line);
    const { asking, answering } = line;
    const between = pair(line.from, line.to);
    const over = (): void => {
      // A box that is cut off does not hear that the other end is gone.
      if (this.#isCut(line.from, line.to) || this.#isCut(line.to, line.from)) return;
      if (this.#lines.delete(line))
        this.#crossed.set(between, (this.#crossed.get(between) ?? 0) + bytesOf(asking));
      asking.destroy();
      answering?.destroy();
    };
    for (const socket of [asking, answering]) socket?.on("error", () => undefined).on("close", over);
  }

  /** Takes no more of what may not arrive. */
  #hold({ from, to, asking, answering }: Line): void {
    if (!answering) return;
    if (this.#isCut(from, to)) asking.unpipe(answering).pause();
    if (this.#isCut(to, from)) answering.unpipe(asking).pause();
  }

  #whoHolds(socket: string | undefined): number | undefined {
    if (socket === undefined) return undefined;
    for (const [i, processes] of this.#processes)
      if (processes().some((pid) => pid !== undefined && holds(pid, socket))) return i;
    return undefined;
  }
}

const pair = (one: number, other: number): string => [one, other].sort().join(" ");
const bytesOf = ({ bytesRead, bytesWritten }: Socket): number => bytesRead + bytesWritten;

/** Also where they are joined already: a pipe laid twice would say everything twice. */
function join(one: Socket, other: Socket): void {
  one.unpipe(other).pipe(other);
  other.unpipe(one).pipe(one);
}

/** Inode of the connection whose own end on this machine has that port. `table`: the text of /proc/net/tcp, as proxies listen on IPv4 only. */
function inodeOf(port: number, table: string): string | undefined {
  const end = port.toString(16).toUpperCase().padStart(4, "0");
  const established = new RegExp(`^ *\\d+: \\w+:${end} \\S+ 01(?: +\\S+){5} +(\\d+)`, "m");
  return established.exec(table)?.[1];
}

function holds(pid: number, inode: string): boolean {
  try {
    return readdirSync(`/proc/${pid}/fd`).some(
      (fd) => linkOf(`/proc/${pid}/fd/${fd}`) === `socket:[${inode}]`,
    );
  } catch {
    return false; // it ended
  }
}

function linkOf(path: string): string {
  try {
    return readlinkSync(path);
  } catch {
    return "";
  }
}
