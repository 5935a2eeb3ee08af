// The data connections of one FTP session (RFC 959 §3.2, RFC 2428). They are limited to the client's own
// address and to unprivileged ports, which prevents FTP bounce attacks (RFC 2577 §3).
import { type AddressInfo, BlockList, connect, createServer, isIP, type Server, type Socket } from "node:net";
import type { Clock } from "#runtime/clock.ts";

export interface FtpDataParts {
  /** The port range for passive connections. 0 means any free port. */
  readonly passivePorts: readonly [first: number, last: number];
  /** Returns the IP addresses that the box must not connect to on the given port. */
  readonly closed: (port: number) => BlockList;
  readonly clock: Clock;
}

export interface DataAddress {
  readonly host: string;
  readonly port: number;
}

const connectMs = 30_000;
const earlyConnectMs = 500;
const firstUserPort = 1024;

/** Strips the `::ffff:` prefix with which an IPv6 socket reports an IPv4 address. */
export const stripIpv4Prefix = (address: string | undefined): string =>
  (address ?? "").replace(/^::ffff:/, "");

/** Parses the argument of PORT: `h1,h2,h3,h4,p1,p2`. */
export function parsePort(argument: string): DataAddress | undefined {
  if (!/^\s*\d{1,3}(\s*,\s*\d{1,3}){5}\s*$/.test(argument)) return undefined;
  const numbers = argument.split(",").map(Number);
  const [high = 0, low = 0] = numbers.slice(4);
  return numbers.every((number) => number < 256)
    ? { host: numbers.slice(0, 4).join("."), port: high * 256 + low }
    : undefined;
}

/** Parses the argument of EPRT, such as `|1|192.0.2.9|50000|`. Any character may be the delimiter. */
export function parseExtendedPort(argument: string): DataAddress | undefined {
  const [, family, host = "", port = ""] = argument.split(argument.charAt(0));
  const isValid = isIP(host) === (family === "2" ? 6 : 4) && /^\d{1,5}$/.test(port) && Number(port) < 65_536;
  return isValid ? { host: stripIpv4Prefix(host), port: Number(port) } : undefined;
}

/** Says whether an active-mode target is the client's own address and an unprivileged port. */
export function isAllowedDataAddress({ host, port }: DataAddress, clientAddress: string): boolean {
  const family = isIP(clientAddress) === 6 ? "ipv6" : "ipv4";
  if (port < firstUserPort || isIP(host) !== isIP(clientAddress)) return false;
  // Compare through a BlockList, because one IPv6 address has many spellings.
  const client = new BlockList();
  client.addAddress(clientAddress, family);
  return client.check(host, family);
}

export class FtpData {
  readonly #parts: FtpDataParts;
  readonly #clientAddress: string;
  readonly ownAddress: string;
  #activePort: number | undefined;
  #passive: { readonly server: Server; readonly connected: Promise<Socket | undefined> } | undefined;

  constructor(control: Socket, parts: FtpDataParts) {
    this.#parts = parts;
    this.#clientAddress = stripIpv4Prefix(control.remoteAddress);
    this.ownAddress = stripIpv4Prefix(control.localAddress);
  }

  /** Says whether the client has chosen active or passive mode for the next transfer. */
  get isPrepared(): boolean {
    return this.#activePort !== undefined || this.#passive !== undefined;
  }

  /** Selects active mode. Returns false if the address is not allowed. */
  prepareActive(address: DataAddress): boolean {
    this.reset();
    if (isAllowedDataAddress(address, this.#clientAddress)) this.#activePort = address.port;
    return this.isPrepared;
  }

  /** Selects passive mode and returns the listening port, or undefined if none is free. */
  async preparePassive(): Promise<number | undefined> {
    this.reset();
    const [first, last] = this.#parts.passivePorts;
    for (let port = first; port <= last; port++) {
      const server = createServer({ pauseOnConnect: true });
      const isListening = await new Promise<boolean>((resolve) => {
        server.on("error", () => resolve(false)).listen(port, this.ownAddress, () => resolve(true));
      });
      if (!isListening) continue;
      this.#passive = { server, connected: this.#accept(server) };
      return (server.address() as AddressInfo).port;
    }
    return undefined;
  }

  /**
   * Returns the data connection for one transfer, or undefined if it cannot be opened. `announce` sends the
   * FTP reply that tells the client to start. In passive mode it is called once the client has connected, or
   * after a short wait, because some clients connect only after that reply.
   */
  async open(announce: () => void): Promise<Socket | undefined> {
    if (this.#passive) await Promise.race([this.#passive.connected, this.#parts.clock.sleep(earlyConnectMs)]);
    announce();
    const port = this.#activePort;
    this.#activePort = undefined;
    const data = await (port === undefined ? this.#passive?.connected : this.#connect(port));
    this.#passive = undefined;
    return data;
  }

  /**
   * Forgets the choice of active or passive mode, and destroys any unused data connection. Nothing reads such
   * a connection, so the box would not notice if the client closed it.
   */
  reset(): void {
    this.#passive?.server.close();
    void this.#passive?.connected.then((data) => data?.destroy());
    this.#passive = undefined;
    this.#activePort = undefined;
  }

  #connect(port: number): Promise<Socket | undefined> {
    const { clock, closed } = this.#parts;
    return new Promise((resolve) => {
      const data = connect({
        host: this.#clientAddress,
        port,
        localAddress: this.ownAddress,
        blockList: closed(port),
      });
      const cancel = clock.after(connectMs, () => data.destroy());
      const settle = (result: Socket | undefined): void => {
        cancel();
        resolve(result);
      };
      data.on("error", () => undefined);
      data.once("connect", () => settle(data)).once("close", () => settle(undefined));
    });
  }

  #accept(server: Server): Promise<Socket | undefined> {
    return new Promise((resolve) => {
      const cancel = this.#parts.clock.after(connectMs, () => server.close());
      server.on("connection", (data) => {
        data.on("error", () => undefined);
        if (stripIpv4Prefix(data.remoteAddress) !== this.#clientAddress) return void data.destroy();
        resolve(data);
        server.close();
      });
      server.once("close", () => {
        cancel();
        resolve(undefined);
      });
    });
  }
}
