// Finds the address at which other boxes reach this one.
import { networkInterfaces } from "node:os";
import type { Config } from "../../config/index.ts";

/** The host alone: as the settings say, or the machine's first address that others can reach. */
export function ownAddress(config: Pick<Config, "cluster">): string {
  const named = config.cluster.address?.replace(/:\d+$/, "");
  if (named !== undefined) return named;
  const addresses = Object.values(networkInterfaces()).flatMap((all) => all ?? []);
  return addresses.find(({ internal, family }) => !internal && family === "IPv4")?.address ?? "127.0.0.1";
}

/** The `host:port` at which other boxes call this one. `listens`: the port it listens on, used where the settings name no other. */
export function addressOf(config: Pick<Config, "cluster">, listens: number): string {
  const port = /:(\d+)$/.exec(config.cluster.address ?? "")?.[1] ?? listens;
  return `${ownAddress(config)}:${port}`;
}
