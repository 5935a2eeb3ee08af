// Tells whether a browser is on the site's own network: at a private address, or in the same public network
// as this box.
import { BlockList, isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";
import { unknownAddress } from "#domain/access/network-address.ts";

type OwnAddresses = readonly {
  readonly address: string;
  readonly family: string;
  readonly internal?: boolean;
}[];

const privateNetworks = [
  ["10.0.0.0", 8],
  ["127.0.0.0", 8],
  ["169.254.0.0", 16],
  ["172.16.0.0", 12],
  ["192.168.0.0", 16],
  ["::1", 128],
  ["fc00::", 7],
  ["fe80::", 10],
] as const;

/**
 * The prefix length that a site with public IP addresses is assumed to have. The assumed network is wider
 * than the box's own subnet, because a university holds a whole /16 of IPv4 or /48 of IPv6.
 */
const siteBits = { IPv4: 16, IPv6: 48 } as const;

/**
 * Checks whether an address is on the site's network. The empty address means the Unix socket, which always
 * is.
 */
export function isOnSite(
  address: string,
  own: OwnAddresses = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []),
): boolean {
  if (address === "") return true;
  if (address === unknownAddress) return false;
  const site = new BlockList();
  for (const [network, bits] of privateNetworks)
    site.addSubnet(network, bits, isIPv6(network) ? "ipv6" : "ipv4");
  for (const each of own) {
    // Skip loopback: a /48 around ::1 would contain every IPv4 address, because those are compared in their
    // IPv6-mapped form.
    if (each.internal) continue;
    if (each.family === "IPv4") site.addSubnet(each.address, siteBits.IPv4, "ipv4");
    else if (each.family === "IPv6") site.addSubnet(each.address.replace(/%.*$/, ""), siteBits.IPv6, "ipv6");
  }
  const withoutZone = address.replace(/%.*$/, "");
  return site.check(withoutZone, isIPv6(withoutZone) ? "ipv6" : "ipv4");
}
