// Network addresses that device connections are not allowed to reach.
import type { BlockList } from "node:net";

/**
 * Returns the IP addresses that a device connection to this network port must not reach. They are blocked no
 * matter which host name resolved to them.
 */
export type ClosedAddresses = (port: number) => BlockList;
