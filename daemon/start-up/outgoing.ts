// Sets up the box's outgoing connections: the guard that blocks forbidden addresses, the HTTP client, and the
// site's certificate authorities.

import type { Accounting } from "#accounting.ts";
import { type Config, parseCertificates } from "#config/index.ts";
import type { Clock } from "#runtime/clock.ts";
import { Guard, type HostAndPort } from "#runtime/outgoing/address-guard.ts";
import { createHttpClient, type HttpClient } from "#runtime/outgoing/http-client.ts";
import { setSiteAuthorities } from "#runtime/outgoing/site-authorities.ts";
import type { BoxSettings } from "#settings/layered-settings.ts";

interface OutgoingParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly settings: Pick<BoxSettings, "config" | "follow">;
  readonly clock: Clock;
}

export function openOutgoing({ accounting, settings, clock }: OutgoingParts): {
  readonly guard: Guard;
  readonly http: HttpClient;
} {
  const { config } = settings;
  const loadAuthorities = (): void =>
    setSiteAuthorities((parseCertificates(config.network.authority ?? "") ?? []).map(String));
  loadAuthorities();
  settings.follow(async (changed) => {
    if (changed.includes("network.authority")) loadAuthorities();
  });
  const guard = createGuard({ accounting, config });
  return {
    guard,
    http: createHttpClient({ clock, settings: () => config.network, closedAt: (port) => guard.atWeb(port) }),
  };
}

const parseHostAndPort = (address: string): HostAndPort => {
  const { hostname, port } = new URL(`http://${address}`);
  return { host: hostname.replace(/^\[|\]$/g, ""), port: Number(port) };
};

interface GuardDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly config: Pick<Config, "listen" | "cluster" | "printers">;
}

/**
 * Builds the guard that blocks outgoing connections to forbidden addresses, from the cluster's state and the
 * settings. A listener with a dynamic port registers that port with the guard when it opens.
 */
function createGuard({ accounting, config: { listen, cluster, printers } }: GuardDeps): Guard {
  const boxes = (): HostAndPort[] =>
    accounting.query({ name: "boxes" }).flatMap(({ addresses = [] }) => addresses.map(parseHostAndPort));
  const guard = new Guard(boxes, printers.ports);
  guard.addOwnPorts([
    listen.lpd?.port,
    listen.raw?.port,
    listen.ldaps?.port,
    listen.ldap?.port,
    cluster.listen.port,
    cluster.etcdPeers.port,
    cluster.etcdClient,
  ]);
  return guard;
}
