// Starts the listeners that receive print jobs: IPP, IPPS, and optionally LPD and a raw port.
import { join } from "node:path";
import type { Listen } from "#config/index.ts";
import type { Core } from "#core.ts";
import { withRolesOpenedBy } from "#domain/access/credential-trust.ts";
import { defined } from "#domain/defined.ts";
import type { LoginKeeper } from "#domain/people/erasure.ts";
import { isRefusal } from "#domain/refusal.ts";
import { findUuidBox, type NetworkService } from "#features/network/index.ts";
import { type SignIn, withoutProtectedRoles } from "#features/sign-in/index.ts";
import { listIppLanguages } from "#ipp/server/language.ts";
import { openNotify } from "#ipp/server/notify/notify.ts";
import { openSubscriptionStorage } from "#ipp/server/notify/subscription-file.ts";
import { createIppServer, type IppServerOptions } from "#ipp/server/server.ts";
import type { Printing } from "#printing/start.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { type Addresses, portOf } from "#runtime/network/addresses.ts";
import type { ProxyWatch } from "#runtime/network/proxy-watch.ts";
import type { Tls } from "#runtime/network/tls.ts";
import type { Shutdown } from "#runtime/shutdown.ts";
import type { ListenAddresses } from "#settings/listen-addresses.ts";
import { createPrintService, type PrintServiceParts } from "./ipp-print-adapter.ts";
import { startLegacyListener } from "./lpd-listener.ts";
import { createLegacyJobs } from "./lpd-raw-intake.ts";

interface JobListenerParts
  extends Pick<
    Core,
    "box" | "config" | "accounting" | "data" | "random" | "clock" | "log" | "recordSecurityEvent"
  > {
  readonly version: string;
  readonly secrets: Secrets;
  readonly signIn: SignIn;
  readonly computers: PrintServiceParts["computers"];
  readonly printing: Printing;
  readonly identify: PrintServiceParts["identify"];
  readonly plainSenders: PrintServiceParts["plainSenders"];
  readonly plainDevices: NetworkService["plainDevices"];
  readonly proxyWatch: ProxyWatch;
  readonly shutdown: Shutdown;
}

export interface IppListeners {
  /** Starts the IPP port and, if there is one, the port for TLS only. Writes their URIs into `addresses`. */
  open(listen: ListenAddresses, addresses: Addresses, tls: Tls | undefined): Promise<void>;
  /** Starts the LPD and raw listeners, if the settings enable them. */
  openLegacy(): Promise<void>;
  readonly subscriptions: LoginKeeper;
}

/**
 * Prepares the IPP and IPPS listeners that receive jobs. They share one print service, so an event
 * subscription made over IPP is also served over IPPS.
 */
export async function createJobListeners(parts: JobListenerParts): Promise<IppListeners> {
  const { accounting, printing, secrets, signIn, clock, config, shutdown, box, identify } = parts;
  const log = parts.log.child("ipp");
  const service = createPrintService({
    ...printing,
    accounting,
    box,
    identify,
    clock,
    log,
    tokenHash: secrets.tokenHash,
    hashSecret: secrets.hashSecret,
    computers: parts.computers,
    plainSenders: parts.plainSenders,
    signIn: async (login, password, address) => {
      const user = await signIn.byPassword(login, password, { at: "ipp", address });
      if (isRefusal(user)) return user;
      const isOn = accounting.query({ name: "second-factor", user: user.id }) !== undefined;
      return withoutProtectedRoles(withRolesOpenedBy(user, "password"), {
        isOn,
        isAsked: config.people.secondFactor,
      });
    },
  });
  const subscriptionStore = await openSubscriptionStorage(join(parts.data, "subscriptions.json"), log);
  const notify = openNotify(service, clock, subscriptionStore);
  shutdown.add("ipp news", () => {
    notify.close();
    return subscriptionStore.close();
  });
  return {
    subscriptions: notify.subscriptions,
    open: (listen, addresses, tls) =>
      openIppPorts(parts, { service, notify, ...defined({ tls }) }, listen, addresses),
    async openLegacy() {
      const machines = createLegacyJobs({
        ...config.spool,
        ...parts,
        service,
        directory: parts.data,
        log: parts.log.child("intake"),
      });
      for (const protocol of ["lpd", "raw"] as const) {
        const place = config.listen[protocol];
        if (!place) continue;
        const opened = await startLegacyListener(protocol, place, {
          machines,
          clock,
          log: parts.log.child(protocol),
        });
        shutdown.add(protocol, () => opened.close());
      }
    },
  };
}

async function openIppPorts(
  {
    accounting,
    clock,
    version,
    box,
    config,
    log,
    shutdown,
    recordSecurityEvent,
    proxyWatch,
    plainDevices,
  }: JobListenerParts,
  shared: Pick<IppServerOptions, "service" | "notify" | "tls">,
  { ipp, ipps }: ListenAddresses,
  addresses: Addresses,
): Promise<void> {
  const open = async (scheme: "ipp" | "ipps", { host, port }: Listen): Promise<string> => {
    const server = createIppServer({
      ...shared,
      onlyTls: scheme === "ipps",
      plainDevices,
      clock,
      version,
      log: log.child(scheme),
      identity: (host, tokenHash) => findUuidBox({ accounting, box, config }, host, tokenHash),
      languages: () => listIppLanguages({ accounting, config }),
      currency: config.currency,
      recordSecurityEvent,
      proxyWatch,
      proxies: () => config.network.reverseProxies,
      ippsPort: () => (addresses.ipps === undefined ? undefined : portOf(addresses.ipps)),
      web: () => toEndpoint("https", addresses.https) ?? toEndpoint("http", addresses.http),
    });
    const bound = await server.listen(host, port);
    shutdown.add(scheme, () => server.close());
    return `${scheme}://${host.includes(":") ? `[${host}]` : host}:${bound.port}/ipp/print`;
  };
  addresses.ipp = await open("ipp", ipp);
  if (!shared.tls) return;
  const isSamePort = !ipps || (ipps.port !== 0 && ipps.port === ipp.port && ipps.host === ipp.host);
  addresses.ipps = isSamePort ? addresses.ipp.replace("ipp", "ipps") : await open("ipps", ipps);
}

/** Returns the scheme and port of one of this box's listeners, or undefined until it has started. */
export const toEndpoint = <S extends string>(
  scheme: S,
  uri: string | undefined,
): { scheme: S; port: number } | undefined => (uri ? { scheme, port: portOf(uri) } : undefined);
