// Converts the addresses on which a box listens to those shown to users.

import { defined } from "#domain/defined.ts";
import { type Addresses, pageAddress } from "#runtime/network/addresses.ts";
import type { ListenAddresses } from "#settings/listen-addresses.ts";
import { replaceUrlHost } from "./certificates/host-names.ts";

/**
 * Returns the box's addresses as shown to users. If the web server listens on all interfaces, the address
 * shown is the machine's IP address at the time of the call, since DHCP can assign or change it after
 * startup. If the cluster has a `publicName`, that name replaces the host in every address.
 */
export function publicAddresses(
  listening: Readonly<Addresses>,
  { http, https }: ListenAddresses,
  publicName: string | undefined,
): Addresses {
  const addresses: Addresses = {
    ...listening,
    http: listening.http && pageAddress(listening.http, http.host),
    ...defined({ https: listening.https && https && pageAddress(listening.https, https.host) }),
  };
  if (publicName === undefined) return addresses;
  const renamed = Object.entries(addresses).map(([scheme, address]) => [
    scheme,
    replaceUrlHost(address, publicName),
  ]);
  return Object.fromEntries(renamed) as Addresses;
}
