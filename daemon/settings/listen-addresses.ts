// Chooses the addresses on which a box listens: from the command line, else from the settings. Automatically
// chosen ports are reused after a restart.
import type { Config, Listen } from "#config/index.ts";
import { isExternalHost } from "#domain/access/external-host.ts";
import { Fault } from "#runtime/faults.ts";
import type { ListenFlags } from "./layered-settings.ts";

const listenerNames = ["http", "https", "ipp", "ipps"] as const;
type ListenerName = (typeof listenerNames)[number];

/**
 * The port that each listener was bound to. A listener configured with port 0 (any free port) reuses its port
 * after a restart.
 */
export type Ports = Readonly<Partial<Record<ListenerName, number>>>;

export interface ListenAddresses {
  readonly http: Listen;
  readonly https?: Listen;
  readonly ipp: Listen;
  readonly ipps?: Listen;
}

/**
 * Chooses each listener's address. A command-line flag takes precedence over the settings. Port 0, which lets
 * the system choose a port, is replaced with the listener's previous port if it had one.
 */
export function chooseListenAddresses(
  flags: ListenFlags,
  { listen }: Config,
  previousPorts: Ports = {},
): ListenAddresses {
  const found = Object.fromEntries(
    listenerNames.flatMap((name) => {
      const address = flags[name] ?? listen[name];
      if (address === undefined) return [];
      return [[name, address.port === 0 ? { ...address, port: previousPorts[name] ?? 0 } : address]];
    }),
  );
  return { http: listen.http, ipp: listen.ipp, ...found };
}

/**
 * Says whether other machines can reach any listener of this box. If they cannot, the box also sends nothing
 * to other machines.
 */
export const isReachable = (addresses: ListenAddresses, { listen }: Config): boolean =>
  [
    ...Object.values<Listen | undefined>({ ...addresses }),
    listen.lpd,
    listen.raw,
    listen.ldaps,
    listen.ldap,
  ].some((each) => each !== undefined && isExternalHost(each.host));

/**
 * Says whether the box needs a certificate. The IPP port always offers TLS then. Only a box that takes jobs
 * from its own machine alone, and has no listener for TLS, does without.
 */
export const usesTls = ({ https, ipp, ipps }: ListenAddresses, { listen, mailToPrint }: Config): boolean =>
  (https ?? ipps ?? mailToPrint.listen ?? mailToPrint.listenTls ?? listen.ldaps ?? listen.ldap) !==
    undefined || isExternalHost(ipp.host);

/** Reads the ports out of the listeners' addresses, to be used again after a restart. */
export const portsOf = (addresses: Readonly<Partial<Record<ListenerName, string>>>): Ports =>
  Object.fromEntries(
    listenerNames.flatMap((name) => {
      const address = addresses[name];
      // An ipps address on the IPP port has no listener of its own.
      if (address === undefined || (name === "ipps" && address.replace("ipps", "ipp") === addresses.ipp))
        return [];
      return [[name, Number(new URL(address.replace(/^ipps?:/, "http:")).port)]];
    }),
  );

/** Builds the fault for an address that cannot be listened on, with its cause and the remedy. */
export function cannotListen(
  cause: NodeJS.ErrnoException & { readonly address?: string; readonly port?: number },
): Fault {
  const { code, address, port } = cause;
  const reason =
    code === "EADDRINUSE"
      ? "another program listens there"
      : code === "EACCES"
        ? "this user may use only the ports from net.ipv4.ip_unprivileged_port_start up, usually 1024"
        : `this machine answers ${code}`;
  const sentence = `The box cannot listen on ${address}:${port}: ${reason}.`;
  const remedy = "Name another place in the setting or the option that gave this one.";
  return new Fault("config-invalid", `${sentence} ${remedy}`, { retry: "later", cause });
}

/** Returns the web address that a box announces on its network, preferring HTTPS. */
export function announcedEndpoint(
  config: Config,
  listen: ListenAddresses,
): Listen & { readonly scheme: "http" | "https" } {
  const https = listen.https ?? config.listen.https;
  return https ? { ...https, scheme: "https" } : { ...listen.http, scheme: "http" };
}
