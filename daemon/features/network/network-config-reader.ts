// Reads this machine's network configuration from standard Linux files, without changing anything.
import { readdir, readFile } from "node:fs/promises";
import { hostname, networkInterfaces } from "node:os";
import { defined } from "../../domain/defined.ts";

export interface NetworkFacts {
  readonly name: string;
  readonly interfaces: readonly NetworkInterface[];
  readonly gateway?: string;
  readonly nameServers: readonly string[];
  readonly timeServers: readonly string[];
}

export interface NetworkInterface {
  readonly name: string;
  readonly mac: string;
  /** IP addresses with their prefix length, such as 192.168.1.20/24. */
  readonly addresses: readonly string[];
}

/**
 * Reads this machine's name, interfaces, gateway, name servers and time servers. A missing file counts as
 * empty.
 */
export async function readNetworkFacts(): Promise<NetworkFacts> {
  const readOrEmpty = (path: string): Promise<string> => readFile(path, "utf8").catch(() => "");
  const listFiles = async (directory: string): Promise<string[]> =>
    (await readdir(directory).catch(() => [])).sort().map((name) => `${directory}/${name}`);
  const resolved = parseNameServers(await readOrEmpty("/run/systemd/resolve/resolv.conf"));
  const timeConfigFiles = [
    "/etc/systemd/timesyncd.conf",
    "/etc/chrony/chrony.conf",
    "/etc/ntp.conf",
    "/etc/ntpsec/ntp.conf",
  ];
  const dropInFiles = (
    await Promise.all(
      ["/etc/systemd/timesyncd.conf.d", "/run/systemd/timesyncd.conf.d", "/etc/chrony/sources.d"].map(
        listFiles,
      ),
    )
  ).flat();
  const gateway = parseDefaultGateway(await readOrEmpty("/proc/net/route"));
  return {
    name: hostname(),
    interfaces: listExternalInterfaces(networkInterfaces()),
    ...defined({ gateway }),
    nameServers: resolved.length > 0 ? resolved : parseNameServers(await readOrEmpty("/etc/resolv.conf")),
    timeServers: unique(
      (await Promise.all([...timeConfigFiles, ...dropInFiles].map(readOrEmpty))).flatMap(parseTimeServers),
    ),
  };
}

/** Lists the external interfaces, leaving out link-local IPv6 addresses, which are of no use to users. */
export const listExternalInterfaces = (all: ReturnType<typeof networkInterfaces>): NetworkInterface[] =>
  Object.entries(all).flatMap(([name, addresses = []]) => {
    const outside = addresses.filter(({ internal, address }) => !internal && !/^fe80:/i.test(address));
    const [first] = outside;
    return first
      ? [{ name, mac: first.mac, addresses: outside.map(({ cidr, address }) => cidr ?? address) }]
      : [];
  });

/** Finds the default gateway in /proc/net/route, which stores it as little-endian hex. */
export function parseDefaultGateway(routes: string): string | undefined {
  for (const line of routes.split("\n").slice(1)) {
    const [, to, gateway = ""] = line.split(/\s+/);
    if (to === "00000000" && /^[0-9A-F]{8}$/i.test(gateway) && gateway !== "00000000")
      return [6, 4, 2, 0].map((at) => Number.parseInt(gateway.slice(at, at + 2), 16)).join(".");
  }
  return undefined;
}

/** Parses the name servers in resolv.conf(5), skipping 127.0.0.53, the systemd-resolved stub. */
export const parseNameServers = (text: string): string[] =>
  unique(
    Array.from(text.matchAll(/^\s*nameserver\s+(\S+)/gm), ([, server = ""]) => server).filter(
      (server) => server !== "127.0.0.53",
    ),
  );

/**
 * Parses time servers: `NTP=` in timesyncd.conf(5), and `server`, `pool` or `peer` in chrony.conf(5) and
 * ntp.conf(5).
 */
export const parseTimeServers = (text: string): string[] =>
  unique([
    ...Array.from(text.matchAll(/^\s*(?:NTP|FallbackNTP)\s*=\s*(.*)$/gm), ([, servers = ""]) =>
      servers.trim().split(/\s+/),
    ).flat(),
    ...Array.from(text.matchAll(/^\s*(?:server|pool|peer)\s+(\S+)/gm), ([, server = ""]) => server),
  ]).filter((server) => server !== "");

const unique = (all: readonly string[]): string[] => [...new Set(all)];
