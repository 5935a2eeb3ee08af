// Refuses the changes after which their author's network would no longer allow the console.
import type { Core } from "#core.ts";
import { parseAddressRange } from "#domain/access/address-range.ts";
import { checkKeepsConsole, checkNetworks, type PlaceNetworks } from "#domain/access/place-networks.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";

/** A mistyped range is named first, since it may be why the author's address is missing. */
export const checkNewNetworks = (
  networks: PlaceNetworks | undefined,
  { address }: Browser,
): Refusal | undefined => networks && (checkNetworks(networks) ?? checkKeepsConsole(networks, address));

/** With other reverse proxies, the same browser may have another address. */
export function checkNewProxies(
  { accounting }: Core,
  settings: Readonly<Record<string, string | null>>,
  browser: Browser,
): Refusal | undefined {
  const typed = settings["network.reverseProxies"];
  const networks = accounting.query({ name: "establishment" })?.networks;
  if (typed === undefined || !networks) return undefined;
  const proxies = (typed ?? "").split(/[^\w:./]+/).filter(parseAddressRange);
  return checkKeepsConsole(networks, browser.addressBehind(proxies));
}
