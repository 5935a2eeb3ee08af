// Tells where an HTTP or IPP request comes from. Forwarding headers count only when the connection comes from
// a reverse proxy that the setting `network.reverseProxies` names, because any client can write them.
import type { IncomingHttpHeaders } from "node:http";
import { BlockList, isIP, SocketAddress } from "node:net";
import { unknownAddress } from "#domain/access/network-address.ts";

/** The parts of a request that tell where it comes from. Node's and fastify's requests both have them. */
export interface ArrivedRequest {
  readonly headers: IncomingHttpHeaders;
  readonly socket: { readonly remoteAddress?: string | undefined };
}

/** Addresses and networks, as in the setting `network.reverseProxies`. */
export type ReverseProxies = readonly string[];

/** The most entries of X-Forwarded-For that are read. No site has more proxies in a row. */
const maxHops = 16;

/**
 * Returns the IP address of a request's client, or "" over the Unix socket. Behind a named proxy it is the
 * last entry of X-Forwarded-For that is not a named proxy; entries before that one are the client's own words.
 * Returns `unknownAddress` if a named proxy names no client. The header `Forwarded` is never read, because a
 * proxy that writes one of the two headers passes on the other as the client wrote it.
 */
export function clientAddressOf(request: ArrivedRequest, proxies: ReverseProxies): string {
  const peer = peerAddressOf(request.socket);
  if (!isReverseProxy(peer, proxies)) return peer;
  const hops = splitHeader(request.headers["x-forwarded-for"]).slice(-maxHops).reverse();
  for (const hop of hops) {
    const address = parseAddress(hop);
    // A loopback address means the proxy's own machine, and must not be taken for the box.
    if (address === undefined || (isLoopback(address) && !isLoopback(peer))) break;
    if (!isReverseProxy(address, proxies)) return address;
  }
  return unknownAddress;
}

/** Says whether the client itself uses TLS. A named proxy tells this in X-Forwarded-Proto. */
export function clientUsesTls(request: ArrivedRequest, proxies: ReverseProxies): boolean {
  const [scheme = ""] = splitHeader(request.headers["x-forwarded-proto"]);
  return scheme !== "" && isReverseProxy(peerAddressOf(request.socket), proxies)
    ? /^(https|wss)$/i.test(scheme)
    : "encrypted" in request.socket;
}

/**
 * Says whether a request has crossed the network unencrypted. One from this machine has not, and a named proxy
 * answers for its own clients.
 */
export function crossesInClear({ socket }: ArrivedRequest, proxies: ReverseProxies): boolean {
  const peer = peerAddressOf(socket);
  return !("encrypted" in socket || isLoopback(peer) || isReverseProxy(peer, proxies));
}

/** Returns the address at the other end of a connection, with IPv4 in its usual form. */
export const peerAddressOf = ({ remoteAddress = "" }: ArrivedRequest["socket"]): string =>
  withoutIpv6Mapping(remoteAddress);

const compiledLists = new WeakMap<ReverseProxies, BlockList>();

export const isReverseProxy = (address: string, proxies: ReverseProxies): boolean =>
  isListedAddress(address, proxies);

/** Whether an address is among these addresses and networks. */
export function isListedAddress(address: string, entries: readonly string[]): boolean {
  if (entries.length === 0 || isIP(address) === 0) return false;
  const list = compiledLists.get(entries) ?? compileNetworks(entries);
  compiledLists.set(entries, list);
  return list.check(address.replace(/%.*$/, ""), familyOf(address));
}

/** Compiles addresses, and networks such as 192.0.2.0/24, into a list that addresses are checked against. */
function compileNetworks(entries: readonly string[]): BlockList {
  const list = new BlockList();
  for (const entry of entries) {
    const [network = "", prefix] = entry.split("/", 2);
    if (prefix === undefined) list.addAddress(network, familyOf(network));
    else list.addSubnet(network, Number(prefix), familyOf(network));
  }
  return list;
}

export const isLoopback = (address: string): boolean => address === "::1" || address.startsWith("127.");

export const familyOf = (address: string): "ipv4" | "ipv6" => (isIP(address) === 6 ? "ipv6" : "ipv4");

const withoutIpv6Mapping = (address: string): string => address.replace(/^::ffff:(?=\d+\.)/, "");

const splitHeader = (header: string | readonly string[] = ""): string[] =>
  String(header)
    .split(",")
    .map((entry) => entry.trim());

/**
 * Reads an address that was typed, or one entry of X-Forwarded-For, which some proxies write with a port. It is
 * returned as Node writes that of a socket, so that one computer has one address with and without the proxy.
 */
export function parseAddress(hop: string): string | undefined {
  const withPort = /^(?:\[([^\]]+)\](?::\d{1,5})?|([\d.]+):\d{1,5})$/.exec(hop);
  const address = withPort?.[1] ?? withPort?.[2] ?? hop;
  if (isIP(address) === 0) return undefined;
  const parsed = new SocketAddress({ address: address.replace(/%.*$/, ""), family: familyOf(address) });
  return withoutIpv6Mapping(parsed.address);
}
