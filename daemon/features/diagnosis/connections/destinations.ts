// Lists the servers that the box connects to, derived from what is switched on.

import { serverOf } from "#domain/jobs/scans/scan.ts";
import { pushServiceHosts } from "#domain/reports/push-address.ts";
import { listSourceAddresses } from "#features/directories/index.ts";
import { findPaymentProvider } from "#features/payments/index.ts";
import { listProviderAddresses } from "#features/sign-in/index.ts";
import { findMailbox, listMailServers } from "#runtime/mail/mail-accounts.ts";
import { parseHostAndPort } from "#runtime/network/network-test.ts";
import {
  chooseRoute,
  hostAndPortOf,
  proxyAddressOf,
  type RouteParts,
} from "#runtime/outgoing/proxy-routing.ts";
import type { DestinationPurpose, DestinationView } from "../routes/connections.ts";
import type { DiagnosisContext } from "../service.ts";

export interface Destination extends Pick<DestinationView, "host" | "port" | "protocol"> {
  readonly purpose: DestinationPurpose;
  /** For a web server, an address that anybody may read without effect. Unless it is `/`, it answers with data. */
  readonly probe?: URL;
}

const tokenProbes = {
  microsoft: "https://login.microsoftonline.com/common/v2.0/.well-known/openid-configuration",
  google: "https://oauth2.googleapis.com/token",
};
const directoryProbes = {
  microsoft: "https://graph.microsoft.com/v1.0/users",
  google: "https://admin.googleapis.com/admin/directory/v1/users",
};

/** Debian's timesyncd asks these while an appliance has no time server. */
const defaultTimeServers = [0, 1, 2, 3].map((number) => `${number}.debian.pool.ntp.org`);

function webApi(purpose: DestinationPurpose, address = ""): Destination[] {
  const url = URL.parse(address);
  if (!url?.protocol.startsWith("http")) return [];
  const probe = new URL(url.origin + url.pathname + url.search);
  return [{ purpose, ...parseHostAndPort(hostAndPortOf(url), 0), protocol: "tcp", probe }];
}

const webSite = (purpose: DestinationPurpose, address = ""): Destination[] =>
  webApi(purpose, URL.parse(address)?.origin);

/** `address` is HOST or HOST:PORT, with or without a scheme. */
const server = (
  purpose: DestinationPurpose,
  address: string | undefined,
  usualPort: number,
  protocol: Destination["protocol"] = "tcp",
): Destination[] =>
  address
    ? [{ purpose, ...parseHostAndPort(address.replace(/^\w+:\/\/|\/$/g, ""), usualPort), protocol }]
    : [];

export async function listDestinations(context: DiagnosisContext): Promise<Destination[]> {
  return [...(await listForBox(context)), ...listForPeople(context), ...listForDocuments(context)];
}

async function listForBox({
  config,
  accounting,
  network,
  certificates,
}: DiagnosisContext): Promise<Destination[]> {
  const { nameServers, timeServers } = await network.facts();
  const { syslog } = config.log;
  return [
    ...server("proxy", proxyAddressOf(config.network), 80),
    ...nameServers.flatMap((address) => [
      ...server("dns", address, 53, "udp"),
      ...server("dns", address, 53),
    ]),
    ...(network.mayChange && timeServers.length === 0 ? defaultTimeServers : timeServers).flatMap((address) =>
      server("time", address, 123, "udp"),
    ),
    ...server("syslog", syslog, 514, syslog?.startsWith("tcp:") ? "tcp" : "udp"),
    ...webApi("acme", certificates.state().acme?.directory),
    ...webSite("updates", config.updates.server),
    ...server("backup", serverOf(accounting.query({ name: "nightly-backup" })?.folder ?? ""), 445),
    ...accounting.query({ name: "webhooks" }).flatMap(({ url }) => webSite("webhook", url)),
  ];
}

function listForPeople({ accounting, config }: DiagnosisContext): Destination[] {
  const sources = accounting.query({ name: "sources" });
  const pushHosts = accounting.query({ name: "has-push-addresses" }) ? pushServiceHosts : [];
  return [
    ...sources
      .flatMap(listSourceAddresses)
      .flatMap((address) => server("directory", address, address.startsWith("ldaps:") ? 636 : 389)),
    ...sources
      .filter(({ kind }) => kind === "cloud")
      .map(({ options }) => (options["preset"] === "google" ? "google" : "microsoft"))
      .flatMap((cloud) => [
        ...webApi("directory", tokenProbes[cloud]),
        ...webApi("directory", directoryProbes[cloud]),
      ]),
    ...accounting
      .query({ name: "providers" })
      .flatMap(listProviderAddresses)
      .flatMap((address) => webApi("sign-in", address)),
    ...accounting
      .query({ name: "payment-contracts" })
      .flatMap(({ provider, fields }) =>
        webApi("payment", findPaymentProvider(provider)?.probeAddress(fields)),
      ),
    ...server("library", config.library.url, 6001),
    // Only Google's push services have fixed names.
    ...pushHosts.flatMap((host) => server("push", host.includes("google") ? host : `*.${host}`, 443)),
  ];
}

function listForDocuments({ config, accounting }: DiagnosisContext): Destination[] {
  const { folder, cloudServers = [] } = accounting.query({ name: "scanning" });
  const fileServers = folder ? [serverOf(folder.path), ...(folder.servers ?? [])] : [];
  return [
    ...[...listMailServers(config.mail), findMailbox(config)]
      .filter((account) => account !== undefined)
      .flatMap(({ server: host, port, oauth }) => [
        ...server("mail", host, port),
        ...webApi("mail", oauth && tokenProbes[oauth.provider]),
      ]),
    ...fileServers.flatMap((address) => server("scans", address, 445)),
    ...cloudServers.flatMap((address) => webSite("scans", address)),
    ...webSite("nextcloud", config.clouds.nextcloud),
  ];
}

/** The parts of the box's own HTTP client, or of one with other proxy settings. */
export const routePartsOf = (
  { config, clock, guard }: DiagnosisContext,
  settings = config.network,
): RouteParts => ({
  clock,
  settings: () => settings,
  closedAt: (port) => guard.atWeb(port),
});

export async function goesThroughProxy(parts: RouteParts, { purpose, probe }: Destination): Promise<boolean> {
  if (parts.settings().proxy === undefined) return false;
  if (!probe) return purpose === "push";
  return chooseRoute(parts, probe).then(
    (route) => "proxy" in route,
    () => false,
  );
}

/** Lists each host and port once, with all that it is used for. */
export async function listDestinationViews(context: DiagnosisContext): Promise<DestinationView[]> {
  const destinations = await listDestinations(context);
  const proxied = await Promise.all(
    destinations.map((each) => goesThroughProxy(routePartsOf(context), each)),
  );
  const views = new Map<string, DestinationView>();
  for (const [index, { host, port, protocol, purpose }] of destinations.entries()) {
    const key = `${host.toLowerCase()} ${port} ${protocol}`;
    const purposes = [...new Set([...(views.get(key)?.purposes ?? []), purpose])];
    views.set(key, { host, port, protocol, purposes, throughProxy: proxied[index] ?? false });
  }
  return [...views.values()];
}
