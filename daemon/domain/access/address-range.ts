// Reads IP addresses and ranges such as 10.20.0.0/24, and compares them.

/** IPv4 has its mapped form, within `::ffff:0:0/96` (RFC 4291 §2.5.5.2), so both families compare alike. */
export interface AddressRange {
  /** The first address, as a number of 128 bits. */
  readonly first: bigint;
  readonly prefix: number;
}

const addressBits = 128;
const allOfIpv4: AddressRange = { first: 0xffffn << 32n, prefix: 96 };
/** Shortest prefixes of a range that can belong to a single organisation. */
const minSitePrefix = { v4: allOfIpv4.prefix + 8, v6: 32 } as const;

function keepPrefix(bits: bigint, prefix: number): bigint {
  const hostBits = BigInt(addressBits - prefix);
  return (bits >> hostBits) << hostBits;
}

/** Reads a range, or one address as a range of one. Returns undefined for anything else. */
export function parseAddressRange(text: string): AddressRange | undefined {
  const [, address = "", length] = /^([\da-f:.]+)(?:\/(\d{1,3}))?$/i.exec(text) ?? [];
  const isIpv6 = address.includes(":");
  if (!isIpv6 && !address.includes(".")) return undefined;
  const bits = isIpv6 ? parseIpv6(address) : parseIpv4(address);
  const prefix = length === undefined ? addressBits : Number(length) + (isIpv6 ? 0 : allOfIpv4.prefix);
  return bits === undefined || prefix > addressBits ? undefined : { first: keepPrefix(bits, prefix), prefix };
}

function parseIpv4(address: string): bigint | undefined {
  const octets = address.split(".").map(Number);
  const isValid = /^(?:(?:0|[1-9]\d*)\.){3}(?:0|[1-9]\d*)$/.test(address) && Math.max(...octets) <= 255;
  return isValid ? allOfIpv4.first | BigInt(octets.reduce((bits, octet) => bits * 256 + octet)) : undefined;
}

function parseIpv6(address: string): bigint | undefined {
  // The URL parser normalises the address to hexadecimal groups with at most one `::`.
  const normal = URL.parse(`http://[${address}]`)?.hostname.slice(1, -1);
  if (normal === undefined) return undefined;
  const [head = [], tail = []] = normal.split("::").map((part) => (part === "" ? [] : part.split(":")));
  const gap = Array.from({ length: 8 - head.length - tail.length }, () => "0");
  return [...head, ...gap, ...tail].reduce((bits, group) => (bits << 16n) | BigInt(`0x${group}`), 0n);
}

export const containsRange = (outer: AddressRange, inner: AddressRange): boolean =>
  inner.prefix >= outer.prefix && keepPrefix(inner.first, outer.prefix) === outer.first;

/** Says whether the text is an address, or a range that is small enough to belong to one organisation. */
export function isOneSite(text: string): boolean {
  const range = parseAddressRange(text);
  if (!range) return false;
  const hasIpv4 = containsRange(allOfIpv4, range) || containsRange(range, allOfIpv4);
  return range.prefix >= (hasIpv4 ? minSitePrefix.v4 : minSitePrefix.v6);
}
