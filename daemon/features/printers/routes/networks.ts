// Checks that a network typed by an operator is small enough to belong to one organisation.

/** Shortest accepted prefix lengths. A wider network cannot belong to a single organisation. */
const minPrefixLength = { v4: 8, v6: 32 } as const;
/** Prefix length of `::ffff:0:0/96`, the range of IPv4-mapped IPv6 addresses (RFC 4291 §2.5.5.2). */
const mappedPrefix = 96;
const mappedNetworkBits = ipv6ToBits("::ffff:0:0");

/**
 * Says whether an IP address, or a network such as 10.0.0.0/8, is small enough to belong to one organisation.
 * The input must be well-formed.
 */
export function isOneSite(network: string): boolean {
  const [address = "", length] = network.split("/", 2);
  if (!address.includes(":")) return Number(length ?? 32) >= minPrefixLength.v4;
  const prefix = Number(length ?? 128);
  const matchesMappedRange = (bits: number): boolean =>
    ipv6ToBits(address) >> BigInt(128 - bits) === mappedNetworkBits >> BigInt(128 - bits);
  if (!matchesMappedRange(Math.min(prefix, mappedPrefix))) return prefix >= minPrefixLength.v6;
  return prefix >= mappedPrefix + minPrefixLength.v4;
}

/** Converts an IPv6 address to a 128-bit integer. */
function ipv6ToBits(address: string): bigint {
  // The URL parser normalises the address to hexadecimal groups with at most one `::`.
  const [head = "", tail = ""] = new URL(`http://[${address}]`).hostname.slice(1, -1).split("::", 2);
  const [first, last] = [head, tail].map((part) => (part === "" ? [] : part.split(":"))) as [
    string[],
    string[],
  ];
  const gap = Array.from({ length: 8 - first.length - last.length }, () => "0");
  return [...first, ...gap, ...last].reduce((bits, group) => (bits << 16n) | BigInt(`0x${group}`), 0n);
}
