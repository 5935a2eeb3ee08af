// Announces the box over mDNS: its name quoin-XXXX.local, its web pages and its queues. Each queue gets its
// own host name, because the mDNS library allows one service per host name.

import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import type { CiaoService, Responder } from "@homebridge/ciao";
import { type AdvertisedQueue, dnsSdSubtypes } from "#ipp/server/dns-sd-records.ts";
import type { Log } from "#runtime/logs/log.ts";

export interface AnnouncementParts {
  /** The host name without `.local`, such as "quoin-ab12". */
  readonly local: string;
  /** The one web endpoint to announce. The mDNS library allows only one service per host name. */
  readonly endpoint: { readonly scheme: "http" | "https"; readonly host: string; readonly port: number };
  /** Called with the new host name if another box already had the preferred one. */
  readonly renamed: (local: string) => void;
  /** Called with the host names, such as "quoin-ab12-0c5e77d1s.local", whenever the announced queues change. */
  readonly queueHosts: (hosts: ReadonlySet<string>) => void;
  readonly queues: Queues;
  readonly log: Log;
}

interface Queues {
  /** Returns the print queues that should currently be announced on the network. */
  list(): readonly AdvertisedQueue[];
  /** Calls `changed` whenever the queues may have changed. Returns a function that unsubscribes. */
  follow(changed: () => void): () => void;
}

/** The URL path of the administration web pages, which is included in the box's mDNS announcement. */
const consolePath = "/admin";
/**
 * How many host names to try when the preferred one is taken. Two boxes rarely share a name, so ten conflicts
 * mean that something is broken.
 */
const maxNameAttempts = 9;

/**
 * Starts the announcements and returns a function that stops them. Failures are only logged, since the box
 * stays reachable by its address.
 */
export async function announceBox(parts: AnnouncementParts): Promise<() => Promise<void>> {
  const { host } = parts.endpoint;
  const { getResponder } = await import("@homebridge/ciao");
  // Remove the library's stack trace hook, which looks up source maps and so costs a millisecond for every
  // malformed packet.
  Reflect.deleteProperty(Error, "prepareStackTrace");
  const isSingleAddress = isIP(host) !== 0 && host !== "0.0.0.0" && host !== "::";
  const found = isSingleAddress ? [host] : listInterfaceNames();
  const responder = getResponder(found.length === 0 ? {} : { interface: found });
  let unfollow = (): void => undefined;
  const announced = claimHostname(responder, parts).then(
    (hostname) => (unfollow = hostname === undefined ? unfollow : announceQueues(responder, hostname, parts)),
    (error: unknown) => void parts.log.warn("not announced on this network", { error }),
  );
  return async () => {
    unfollow();
    await responder.shutdown();
    await announced;
  };
}

/**
 * Keeps the mDNS announcements in step with the box's queues. If another box already announces a queue with
 * the same name, a number is appended to the announced name.
 */
function announceQueues(
  responder: Responder,
  hostname: string,
  { queues, queueHosts, log }: AnnouncementParts,
): () => void {
  const services = new Map<string, { readonly service: CiaoService; txt: string }>();
  const sync = (): void => {
    const current = new Map(queues.list().map((queue) => [queue.mark, queue]));
    queueHosts(new Set(Array.from(current.keys(), (mark) => `${hostname}-${mark}.local`)));
    for (const [mark, { service }] of services) {
      if (current.has(mark)) continue;
      services.delete(mark);
      void service.destroy();
    }
    for (const [mark, { name, type, port, txt }] of current) {
      const serializedTxt = JSON.stringify(txt);
      const known = services.get(mark);
      if (known?.txt === serializedTxt) continue;
      if (known) {
        known.txt = serializedTxt;
        known.service.updateTxt(txt);
        continue;
      }
      // Give each queue its own host name, because the library allows one service per host name.
      const service = responder.createService({
        name,
        type,
        subtypes: [...dnsSdSubtypes],
        port,
        txt,
        hostname: `${hostname}-${mark}`,
      });
      services.set(mark, { service, txt: serializedTxt });
      service
        .advertise()
        .catch((error: unknown) =>
          log.warn("a queue is not announced on this network", { queue: name, error }),
        );
    }
  };
  sync();
  return queues.follow(sync);
}

/**
 * Lists the interfaces by name, because the library's own detection misses VLANs, which the system lists as
 * eth0.10@eth0.
 */
const listInterfaceNames = (): string[] =>
  Object.entries(networkInterfaces()).flatMap(([name, all]) =>
    all?.some(({ internal }) => !internal) ? [name] : [],
  );

/** Announces the box under the first free host name and returns it, or undefined if all are taken. */
async function claimHostname(
  responder: Responder,
  { local, endpoint, renamed, log }: AnnouncementParts,
): Promise<string | undefined> {
  const mark = local.replace(/^quoin-/, "").toUpperCase();
  for (let n = 1; n <= maxNameAttempts; n++) {
    const hostname = n === 1 ? local : `${local}-${n}`;
    const name = n === 1 ? `Quoin ${mark}` : `Quoin ${mark} (${n})`;
    const service = responder.createService({
      name,
      hostname,
      type: endpoint.scheme,
      port: endpoint.port,
      txt: { path: consolePath },
    });
    if (await tryAdvertise(service)) {
      if (n > 1) renamed(hostname);
      log.info("announced", { host: `${hostname}.local`, service: name });
      return hostname;
    }
    await service.destroy();
  }
  log.warn("not announced on this network: every name is taken", { host: local });
  return undefined;
}

/**
 * Advertises an mDNS service and says whether it got the requested name. The caller needs to know, because on
 * a name conflict the mDNS library adds brackets to the name, and a host name in a TLS certificate cannot
 * contain brackets.
 */
async function tryAdvertise(service: CiaoService): Promise<boolean> {
  let free = true;
  service.on("hostname-change", () => (free = false));
  service.on("name-change", () => (free = false));
  await service.advertise();
  return free;
}
