// Compares the network addresses of clients.

/**
 * The address of every client behind a reverse proxy that does not say who its client is. It is not on site,
 * and identifies no computer.
 */
export const unknownAddress = "unknown";

/** Says whether two addresses are known to be the same computer. */
export const isSameComputer = (one: string | undefined, other: string): boolean =>
  one === other && other !== unknownAddress;
