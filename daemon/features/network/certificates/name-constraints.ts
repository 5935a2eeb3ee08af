// The X.509 name constraints (RFC 5280 §4.2.1.10) of the box's authority: the names and addresses for which
// a device that trusts the authority accepts its signature. The extension is written and read here, because
// the box reads it at every start and the X.509 library takes 22 MB.
import type { X509Certificate } from "node:crypto";
import { BlockList, isIP } from "node:net";
import { sumBy } from "#domain/sum.ts";
import { familyOf } from "#runtime/network/client-address.ts";

export interface NameConstraints {
  /** Each of these DNS names is permitted, with all names below it. */
  readonly domains: readonly string[];
  /** The permitted networks, such as "10.0.0.0/8". */
  readonly networks: readonly string[];
}

/** The names that every authority permits. They mean nothing on the internet. */
export const localDomains: readonly string[] = ["local", "localhost"];

/** The networks that every authority permits. They are not routed on the internet. */
export const privateNetworks: readonly string[] = [
  "10.0.0.0/8",
  "100.64.0.0/10",
  "127.0.0.0/8",
  "169.254.0.0/16",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "::1/128",
  "fc00::/7",
];

export const nameConstraintsOid = "2.5.29.30";
/** How the extension begins in a certificate: its identifier, then the flag "critical". */
const extensionStart = Buffer.from("0603551d1e0101ff", "hex");

/** DER tags of the extension's parts. */
const tags = { sequence: 0x30, permitted: 0xa0, excluded: 0xa1, mail: 0x81, dns: 0x82, uri: 0x86, ip: 0x87 };

const isBelow = (name: string, domain: string): boolean => name.endsWith(`.${domain}`);

/**
 * Lists the names of one label, such as a machine's name, below which nothing is permitted. Otherwise a
 * machine called "school" could vouch for the whole top-level domain of that name.
 */
const listBareNames = (domains: readonly string[]): string[] =>
  domains.filter(
    (name) => !name.includes(".") && !localDomains.includes(name) && !domains.some((d) => isBelow(d, name)),
  );

/** Says whether the constraints permit a DNS name or an IP address. */
export function permitsHost({ domains, networks }: NameConstraints, host: string): boolean {
  if (isIP(host) === 0) {
    const bare = listBareNames(domains);
    return domains.some((domain) => host === domain || (isBelow(host, domain) && !bare.includes(domain)));
  }
  const permitted = new BlockList();
  for (const network of networks) {
    const [address = "", prefix] = network.split("/");
    permitted.addSubnet(address, Number(prefix), familyOf(address));
  }
  return permitted.check(host, familyOf(host));
}

/** The network that consists of one address. */
export const networkOfAddress = (address: string): string => `${address}/${isIP(address) === 6 ? 128 : 32}`;

/**
 * Encodes the value of the extension. A kind of name that the extension does not list is unconstrained, so
 * mail addresses and URIs are confined to the reserved domain "invalid".
 */
export function encodeNameConstraints({ domains, networks }: NameConstraints): Buffer {
  const subtree = (tag: number, value: Buffer | string): Buffer =>
    encodeElement(tags.sequence, encodeElement(tag, Buffer.from(value)));
  const excluded = listBareNames(domains).map((name) => subtree(tags.dns, `.${name}`));
  return encodeElement(
    tags.sequence,
    encodeElement(
      tags.permitted,
      ...domains.map((domain) => subtree(tags.dns, domain)),
      ...networks.map((network) => subtree(tags.ip, encodeNetwork(network))),
      subtree(tags.mail, "invalid"),
      subtree(tags.uri, "invalid"),
    ),
    ...(excluded.length === 0 ? [] : [encodeElement(tags.excluded, ...excluded)]),
  );
}

/** Reads the constraints of a certificate that this box issued. Undefined if it has none. */
export function readNameConstraints({ raw }: X509Certificate): NameConstraints | undefined {
  const start = raw.indexOf(extensionStart);
  if (start < 0) return undefined;
  const open = (bytes: Buffer): Buffer => readElement(bytes).content;
  const value = open(raw.subarray(start + extensionStart.length));
  const domains: string[] = [];
  const networks: string[] = [];
  for (let subtrees = open(open(value)); subtrees.length > 0; subtrees = readElement(subtrees).rest) {
    const { tag, content } = readElement(open(subtrees));
    if (tag === tags.dns) domains.push(content.toString());
    if (tag === tags.ip) networks.push(decodeNetwork(content));
  }
  return { domains, networks };
}

/** Encodes a DER element of less than 64 KiB. */
function encodeElement(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const size =
    length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), content]);
}

function readElement(bytes: Buffer): { tag: number; content: Buffer; rest: Buffer } {
  const size = bytes.readUInt8(1);
  const start = size < 0x80 ? 2 : 2 + (size & 0x7f);
  const end = start + (size < 0x80 ? size : bytes.readUIntBE(2, size & 0x7f));
  return { tag: bytes.readUInt8(0), content: bytes.subarray(start, end), rest: bytes.subarray(end) };
}

/** Encodes a network as its address followed by its mask. */
function encodeNetwork(network: string): Buffer {
  const [address = "", prefix] = network.split("/");
  const bytes = isIP(address) === 4 ? Buffer.from(address.split(".").map(Number)) : encodeIpv6(address);
  const mask = bytes.map((_, n) => 0xff00 >> Math.min(8, Math.max(0, Number(prefix) - 8 * n)));
  return Buffer.concat([bytes, mask]);
}

function encodeIpv6(address: string): Buffer {
  const [head = "", tail = ""] = address
    .split("::")
    .map((half) => half.replace(/([\da-f]+):?/gi, (_, group: string) => group.padStart(4, "0")));
  return Buffer.from(head + tail.padStart(32 - head.length, "0"), "hex");
}

function decodeNetwork(bytes: Buffer): string {
  const address = bytes.subarray(0, bytes.length / 2);
  const prefix = sumBy(bytes.subarray(address.length), (byte) => Math.clz32(~(byte << 24)));
  if (address.length === 4) return `${address.join(".")}/${prefix}`;
  const groups = address.toString("hex").replace(/.{4}(?=.)/g, "$&:");
  return `${new URL(`http://[${groups}]`).hostname.slice(1, -1)}/${prefix}`;
}
