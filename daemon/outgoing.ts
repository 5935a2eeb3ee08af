// Prepares a box's connections to others: the guard of addresses, the HTTP client, and the site's certificate authorities.
import { type Config, parseCertificates } from "../config/index.ts";
import type { Accounting } from "./accounting.ts";
import { createHttpClient, type HttpClient } from "./runtime/outgoing/http-client.ts";
import { setSiteAuthorities } from "./runtime/outgoing/site-authorities.ts";
import { Guard, type HostAndPort } from "./runtime/outgoing/guard.ts";
import type { Clock } from "./runtime/clock.ts";
import type { BoxSettings } from "./settings.ts";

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
  const trust = (): void =>
    setSiteAuthorities((parseCertificates(config.network.authority ?? "") ?? []).map(String));
  trust();
  settings.follow(async (changed) => {
    if (changed.includes("network.authority")) trust();
  });
  const guard = guardOf({ accounting, config });
  return {
    guard,
    http: createHttpClient({ clock, settings: () => config.network, closedAt: (port) => guard.atWeb(port) }),
  };
}

const placeOf = (address: string): HostAndPort => {
  const { hostname, port } = new URL(`http://${address}`);
  return { host: hostname.replace(/^\[|\]$/g, ""), port: Number(port) };
};

interface GuardParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly config: Pick<Config, "listen" | "cluster" | "printers">;
}

/** Builds the guard from ledger and settings; listeners whose ports are chosen as they open are added then. */
function guardOf({ accounting, config: { listen, cluster, printers } }: GuardParts): Guard {
  const boxes = (): HostAndPort[] =>
    accounting.query({ name: "boxes" }).flatMap(({ addresses = [] }) => addresses.map(placeOf));
  const guard = new Guard(boxes, printers.ports);
  guard.addOwnPorts([
    listen.lpd?.port,
    listen.raw?.port,
    cluster.listen.port,
    cluster.etcdPeers.port,
    cluster.etcdClient,
  ]);
  return guard;
}
