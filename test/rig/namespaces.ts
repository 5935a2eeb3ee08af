// Implements the links with one network namespace per box, all on one bridge. Cutting a link gives the sender
// a wrong MAC address for its peer, so packets are dropped silently. Needs root.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { systemRandom } from "#runtime/random.ts";
import { toolPath } from "#test/setup/tools.ts";
import type { Links } from "./links.ts";

const run = promisify(execFile);
const ip = async (...args: string[]): Promise<string> => (await run(toolPath("ip") ?? "ip", args)).stdout;
const unusedMacAddress = "02:00:00:00:00:fe";
/** Each box has its own IP address, so all can use the same ports. */
const ports = { peers: 7620, etcdPeers: 7622, etcdClient: 7623, http: 7680, ipp: 7631 };

/** Creates the links; returns undefined if this machine or user cannot create namespaces. */
export async function namespaceLinks(): Promise<NamespaceLinks | undefined> {
  if (process.getuid?.() !== 0 || toolPath("ip") === undefined) return undefined;
  const [a = 0, b = 0] = systemRandom.bytes(2);
  // Use a random subnet of the benchmarking range (RFC 2544), which local networks do not use, because
  // several rigs may share a machine.
  const net = `198.${18 + (a % 2)}.${b}`;
  const tag = `q${a.toString(16)}${b.toString(16)}`;
  const links = new NamespaceLinks(net, tag);
  try {
    await links.open();
    return links;
  } catch {
    await links.close();
    return undefined;
  }
}

class NamespaceLinks implements Links {
  readonly kind = "network namespaces";
  readonly outside: string;
  readonly #net: string;
  readonly #tag: string;
  readonly #placed = new Set<number>();
  readonly #cuts = new Map<string, () => Promise<unknown>>();

  constructor(net: string, tag: string) {
    this.#net = net;
    this.#tag = tag;
    this.outside = `${net}.254`;
  }

  async open(): Promise<void> {
    await ip("link", "add", this.#tag, "type", "bridge");
    await ip("addr", "add", `${this.outside}/24`, "dev", this.#tag);
    await ip("link", "set", this.#tag, "up");
  }

  async place(i: number): ReturnType<Links["place"]> {
    const name = this.#name(i);
    const host = this.#host(i);
    const here = `${this.#tag}h${i}`;
    const there = `${this.#tag}b${i}`;
    this.#placed.add(i);
    await ip("netns", "add", name);
    await ip("link", "add", here, "type", "veth", "peer", "name", there);
    await ip("link", "set", there, "netns", name);
    await ip("link", "set", here, "master", this.#tag, "up");
    const inside = (...args: string[]): Promise<string> => ip("-n", name, ...args);
    await inside("link", "set", "lo", "up");
    await inside("addr", "add", `${host}/24`, "dev", there);
    await inside("link", "set", there, "up");
    return {
      config: `cluster: { listen: "${host}:${ports.peers}", address: ${host}, etcdPeers: "${host}:${ports.etcdPeers}", etcdClient: ${ports.etcdClient} }\n`,
      listen: { http: `${host}:${ports.http}`, ipp: `${host}:${ports.ipp}` },
      under: [toolPath("ip") ?? "ip", "netns", "exec", name],
    };
  }

  /** Replaces the address of box `i` by the one that ends in `last`, as a new lease does, and returns it. */
  async readdress(i: number, last: number): Promise<string> {
    const device = ["dev", `${this.#tag}b${i}`];
    await ip("-n", this.#name(i), "-4", "addr", "flush", ...device);
    await ip("-n", this.#name(i), "addr", "add", `${this.#net}.${last}/24`, ...device);
    return `${this.#net}.${last}`;
  }

  trackProcesses(): void {}

  async cut(from: number, to: number): Promise<void> {
    const neighbour = [this.#host(to), "dev", `${this.#tag}b${from}`] as const;
    const name = this.#name(from);
    await ip("-n", name, "neigh", "replace", ...neighbour, "lladdr", unusedMacAddress, "nud", "permanent");
    this.#cuts.set(`${from} ${to}`, () => ip("-n", name, "neigh", "del", ...neighbour));
  }

  async heal(): Promise<void> {
    for (const [line, mend] of this.#cuts) {
      await mend();
      this.#cuts.delete(line);
    }
  }

  async close(): Promise<void> {
    for (const i of this.#placed) await ip("netns", "del", this.#name(i)).catch(() => "");
    await ip("link", "del", this.#tag).catch(() => "");
  }

  readonly #name = (i: number): string => `${this.#tag}-box${i + 1}`;
  readonly #host = (i: number): string => `${this.#net}.${i + 1}`;
}
