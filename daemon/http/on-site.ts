// Tells whether a browser is in the site's own network: at a private address, or in a public network that this box is part of, too.
import { BlockList, isIPv6 } from "node:net";
import { networkInterfaces } from "node:os";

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

/** A site with public addresses has more than the box's own network: universities hold a /16, or a /48 of IPv6. */
const siteBits = { IPv4: 16, IPv6: 48 } as const;

/** "" is the box's own socket. */
export function isOnSite(
  address: string,
  own: OwnAddresses = Object.values(networkInterfaces()).flatMap((all) => all ?? []),
): boolean {
  if (address === "") return true;
  const site = new BlockList();
  for (const [network, bits] of privateNetworks)
    site.addSubnet(network, bits, isIPv6(network) ? "ipv6" : "ipv4");
  for (const each of own) {
    // A network around ::1 would hold every IPv4 address, which are compared in their IPv6 form.
    if (each.internal) continue;
    if (each.family === "IPv4") site.addSubnet(each.address, siteBits.IPv4, "ipv4");
    else if (each.family === "IPv6") site.addSubnet(each.address.replace(/%.*$/, ""), siteBits.IPv6, "ipv6");
  }
  const plain = address.replace(/%.*$/, "");
  return site.check(plain, isIPv6(plain) ? "ipv6" : "ipv4");
}
