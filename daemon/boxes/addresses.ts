// Finds the address at which other boxes reach this one.
import { networkInterfaces } from "node:os";
import type { Config } from "../../config/index.ts";

/** Returns this box's host without a port: the configured one, or else the first external IPv4 address. */
export function findOwnHost(config: Pick<Config, "cluster">): string {
  const configuredHost = config.cluster.address?.replace(/:\d+$/, "");
  if (configuredHost !== undefined) return configuredHost;
  const addresses = Object.values(networkInterfaces()).flatMap((all) => all ?? []);
  return addresses.find(({ internal, family }) => !internal && family === "IPv4")?.address ?? "127.0.0.1";
}

/**
 * Returns the `host:port` at which other boxes call this one. The configured port takes precedence over
 * `listeningPort`.
 */
export function findOwnPeerAddress(config: Pick<Config, "cluster">, listeningPort: number): string {
  const port = /:(\d+)$/.exec(config.cluster.address ?? "")?.[1] ?? listeningPort;
  return `${findOwnHost(config)}:${port}`;
}
