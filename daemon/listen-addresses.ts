// Addresses on which a box listens: from the command line, else the settings; after a restart those it had.
import type { Config, Listen } from "../config/index.ts";
import { Fault } from "./runtime/faults.ts";
import type { Flags } from "./settings.ts";
import { isOpen } from "./runtime/addresses.ts";

const listenerNames = ["http", "https", "ipp", "ipps"] as const;
type ListenerName = (typeof listenerNames)[number];

/** The ports that were found where any free one was asked for. */
export type Ports = Readonly<Partial<Record<ListenerName, number>>>;

export interface ListenAddresses {
  readonly http: Listen;
  readonly https?: Listen;
  readonly ipp: Listen;
  readonly ipps?: Listen;
}

/** Chooses the address of each listener: a flag before the settings. Port 0 becomes the port that it had before. */
export function placesOf(flags: Flags, { listen }: Config, before: Ports = {}): ListenAddresses {
  const found = Object.fromEntries(
    listenerNames.flatMap((name) => {
      const place = flags[name] ?? listen[name];
      if (place === undefined) return [];
      return [[name, place.port === 0 ? { ...place, port: before[name] ?? 0 } : place]];
    }),
  );
  return { http: listen.http, ipp: listen.ipp, ...found };
}

/** Says whether other machines reach a listener of this box; a box that none can reach sends nothing beyond its own machine. */
export const isReachable = (places: ListenAddresses, { listen }: Config): boolean =>
  [...Object.values<Listen | undefined>({ ...places }), listen.lpd, listen.raw].some(
    (each) => each !== undefined && isOpen(each.host),
  );

/** Reads the ports out of the listeners' addresses, to be used again after a restart. */
export const portsOf = (addresses: Readonly<Partial<Record<ListenerName, string>>>): Ports =>
  Object.fromEntries(
    listenerNames.flatMap((name) => {
      const address = addresses[name];
      return address === undefined ? [] : [[name, Number(new URL(address.replace(/^ipps?:/, "http:")).port)]];
    }),
  );

/** Fault for an address that cannot be listened on, with its cause and the remedy. */
export function cannotListen(
  cause: NodeJS.ErrnoException & { readonly address?: string; readonly port?: number },
): Fault {
  const { code, address, port } = cause;
  const why =
    code === "EADDRINUSE"
      ? "another program listens there"
      : code === "EACCES"
        ? "ports below 1024 need a right this user does not have"
        : `this machine answers ${code}`;
  const sentence = `The box cannot listen on ${address}:${port}: ${why}.`;
  const remedy =
    "Name another place with --http, --https, --ipp or --ipps, or under listen: in the settings.";
  return new Fault("config-invalid", `${sentence} ${remedy}`, { retry: "later", cause });
}

/** The address of the pages that a box announces on its network: that with TLS, if there is one. */
export function announcedEndpoint(
  config: Config,
  listen: ListenAddresses,
): Listen & { readonly scheme: "http" | "https" } {
  const https = listen.https ?? config.listen.https;
  return https ? { ...https, scheme: "https" } : { ...listen.http, scheme: "http" };
}
