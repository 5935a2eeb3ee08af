// Groups client addresses for counting, since one IPv6 computer can use every address of its network.
import { isIPv6 } from "node:net";

/** Returns an IPv4 address as it is, and the /64 network of an IPv6 address. */
export function addressGroupOf(address: string): string {
  const plain = address.replace(/^::ffff:(?=\d+\.)/i, "").replace(/%.*$/, "");
  if (!isIPv6(plain)) return plain;
  // The URL parser writes every group in hexadecimal, without leading zeros.
  const [head = [], tail = []] = new URL(`http://[${plain}]`).hostname
    .slice(1, -1)
    .split("::")
    .map((part) => (part === "" ? [] : part.split(":")));
  const zeros = Array.from({ length: 8 - head.length - tail.length }, () => "0");
  return `${[...head, ...zeros, ...tail].slice(0, 4).join(":")}::/64`;
}
