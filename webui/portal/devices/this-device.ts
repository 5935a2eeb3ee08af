// What the portal knows of the device that shows it: whether it has been added, and whether it should be.
import type { MyAddressesView } from "#features/printers/routes/my-addresses.ts";
import { detectSystem, isPhone } from "./systems.ts";

const storageKey = "quoin.address";

/** Returns the id of the personal address that was made for this device. The id is no secret, and prints nothing. */
export const readOwnAddressId = (): string | undefined => localStorage.getItem(storageKey) ?? undefined;

/** The id is kept, because a phone may reload the page while its owner is in the settings. */
export const saveOwnAddressId = (id: string): void => localStorage.setItem(storageKey, id);

/** Says why this device is not offered a personal address. A phone is one person's, even on a shared network. */
export function findObstacle({ network }: MyAddressesView): MyAddressesView["network"] {
  const system = detectSystem(navigator);
  return network !== "no-printing" && system !== undefined && isPhone(system) ? undefined : network;
}
