// Turns the addresses on which a box listens into those that people are told.
import { type Addresses, pageAddress } from "../../runtime/addresses.ts";
import type { ListenAddresses } from "../../listen-addresses.ts";
import { defined } from "../../domain/defined.ts";
import { atName } from "./certificates/names.ts";

/**
 * Pages that listen on every interface get the machine's present address, because DHCP may answer after the
 * start, or with another address. `publicName`, which all boxes share, replaces every host.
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
  const named = Object.entries(addresses).map(([scheme, address]) => [scheme, atName(address, publicName)]);
  return Object.fromEntries(named) as Addresses;
}
