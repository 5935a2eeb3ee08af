// Judges the width of a network that an operator types.

/** Wider than this is no organisation's network, but everybody's. */
const widest = { v4: 8, v6: 32 } as const;
/** Prefix of `::ffff:0:0/96`, in which IPv6 holds all of IPv4 (RFC 4291 §2.5.5.2). */
const mappedPrefix = 96;
const mapped = bitsOf("::ffff:0:0");

/** Says whether an address, or a network like 10.0.0.0/8, can be one organisation's. It has to be well-formed. */
export function isOneSite(network: string): boolean {
  const [address = "", length] = network.split("/", 2);
  if (!address.includes(":")) return Number(length ?? 32) >= widest.v4;
  const prefix = Number(length ?? 128);
  const isShared = (bits: number): boolean =>
    bitsOf(address) >> BigInt(128 - bits) === mapped >> BigInt(128 - bits);
  if (!isShared(Math.min(prefix, mappedPrefix))) return prefix >= widest.v6;
  return prefix >= mappedPrefix + widest.v4;
}

/** All 128 of an IPv6 address. */
function bitsOf(address: string): bigint {
  // URLs write each address in one way: hexadecimal groups, with one gap at most.
  const [head = "", tail = ""] = new URL(`http://[${address}]`).hostname.slice(1, -1).split("::", 2);
  const [first, last] = [head, tail].map((part) => (part === "" ? [] : part.split(":"))) as [
    string[],
    string[],
  ];
  const gap = Array.from({ length: 8 - first.length - last.length }, () => "0");
  return [...first, ...gap, ...last].reduce((bits, group) => (bits << 16n) | BigInt(`0x${group}`), 0n);
}
