// Network addresses that device connections are not allowed to reach.
import type { BlockList } from "node:net";

/**
 * Returns the addresses that a connection to this port must not reach, whatever host name resolved to them.
 */
export type ClosedAddresses = (port: number) => BlockList;
