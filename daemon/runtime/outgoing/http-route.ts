// Chooses the way to a web server: directly or through the site's proxy. Refuses addresses that a box must not reach.
import type { LookupAddress } from "node:dns";
import { lookup } from "node:dns/promises";
import { BlockList, isIP } from "node:net";
import { networkInterfaces } from "node:os";
import type { Clock } from "../clock.ts";

export interface ProxySettings {
  /** HOST:PORT; absent: none. */
  readonly proxy?: string | undefined;
  /** Domains and networks of the site that are reached directly. */
  readonly withoutProxy: readonly string[];
}

export interface RouteParts {
  /** Read with each request. */
  readonly settings: () => ProxySettings;
  /** Addresses that a connection to a port must not reach. */
  readonly closedAt: (port: number) => BlockList;
  readonly clock: Pick<Clock, "after">;
  /** Absent: the machine's name service. */
  readonly resolve?: (host: string) => Promise<readonly LookupAddress[]>;
}

/** `addresses` were checked: the connection goes to them, whatever the name means a moment later. */
export type Route = { readonly proxy: string } | { readonly addresses: readonly LookupAddress[] };

/** Behind a proxy, the site's name server often leaves questions for outside names unanswered. */
const lookupBehindProxyMs = 2_000;

/** Names without a dot, and the endings that are set aside for local networks or commonly used there. */
const localName = /^[^.]+$|\.(localhost|local|lan|internal|home\.arpa)$/;

const privateNetworks = [
  "10.0.0.0/8",
  "100.64.0.0/10",
  "127.0.0.0/8",
  "169.254.0.0/16",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "::1",
  "fc00::/7",
  "fe80::/10",
];

/** Throws the name service's error, or `ERR_IP_BLOCKED`. */
export async function chooseRoute(parts: RouteParts, url: URL): Promise<Route> {
  const { proxy, withoutProxy } = parts.settings();
  const host = url.hostname.replace(/^\[|\]$|\.$/g, "");
  const closed = parts.closedAt(Number(url.port) || (url.protocol === "https:" ? 443 : 80));
  const isLocalName =
    isIP(host) === 0 && (localName.test(host) || withoutProxy.some((domain) => isWithin(host, domain)));
  const mayUseProxy = proxy !== undefined && !isLocalName;
  const found = mayUseProxy ? await resolveBriefly(parts, host) : await resolveHost(parts, host);
  const addresses = found.filter((address) => !contains(closed, address));
  if (addresses.length === 0 && found.length > 0) {
    throw Object.assign(new Error(`${host} is not an address to connect to`), { code: "ERR_IP_BLOCKED" });
  }
  if (!mayUseProxy) return { addresses };
  const site = siteNetworks(withoutProxy);
  // The proxy would look the name up again, and might take the address that was left out.
  const isDirect = addresses.length < found.length || addresses.some((address) => contains(site, address));
  return isDirect ? { addresses } : { proxy: `http://${proxy.replace(/^http:\/\//, "")}` };
}

const resolveHost = ({ resolve }: RouteParts, host: string): Promise<readonly LookupAddress[]> =>
  resolve && isIP(host) === 0 ? resolve(host) : lookup(host, { all: true });

/** Empty: the name is not known here, and left to the proxy. */
function resolveBriefly(parts: RouteParts, host: string): Promise<readonly LookupAddress[]> {
  return new Promise((resolve) => {
    const cancel = parts.clock.after(lookupBehindProxyMs, () => resolve([]));
    resolveHost(parts, host)
      .then(resolve, () => resolve([]))
      .finally(cancel);
  });
}

function isWithin(host: string, entry: string): boolean {
  const domain = entry.replace(/^\*?\./, "");
  return host === domain || host.endsWith(`.${domain}`);
}

const contains = (list: BlockList, { address, family }: LookupAddress): boolean =>
  list.check(address, family === 6 ? "ipv6" : "ipv4");

/** Private networks, those of the box's own interfaces, and those that the settings name. */
function siteNetworks(withoutProxy: readonly string[]): BlockList {
  const attached = Object.values(networkInterfaces()).flatMap((all) =>
    (all ?? []).flatMap(({ cidr }) => cidr ?? []),
  );
  const list = new BlockList();
  for (const network of [...privateNetworks, ...attached, ...withoutProxy]) {
    const [address = "", prefix] = network.split("/");
    if (isIP(address) === 0) continue;
    const family = isIP(address) === 6 ? "ipv6" : "ipv4";
    if (prefix === undefined) list.addAddress(address, family);
    else list.addSubnet(address, Number(prefix), family);
  }
  return list;
}
