// Announces the box on its own network: quoin-XXXX.local leads to it, and its pages and queues appear in lists of devices. Interfaces are
// named to the library, which does not know a VLAN by itself. Each queue has a host name of its own, since the library keeps one service
// for each name.
import type { CiaoService, Responder } from "@homebridge/ciao";
import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { type AdvertisedQueue, subtypes } from "../../ipp/server/advertise.ts";
import type { Log } from "../../runtime/log.ts";

export interface AnnouncementParts {
  /** "quoin-ab12" */
  readonly local: string;
  /** One alone: the library holds a host name for one service, and a second would find it taken. */
  readonly endpoint: { readonly scheme: "http" | "https"; readonly host: string; readonly port: number };
  /** The name it got, where another box had this one. */
  readonly renamed: (local: string) => void;
  readonly queues: Queues;
  readonly log: Log;
}

interface Queues {
  /** Queues to announce now. */
  list(): readonly AdvertisedQueue[];
  /** Calls when one may be another. The answer ends it. */
  follow(changed: () => void): () => void;
}

/** Path of the console. */
const path = "/admin";
/** Two boxes of one mark are rare, ten are a fault. */
const mostNames = 9;

/** Announces, and answers how to end that. Problems are logged only: a box without its name is still reached by its address. */
export async function announce(announcing: AnnouncementParts): Promise<() => Promise<void>> {
  const { host } = announcing.endpoint;
  const { getResponder } = await import("@homebridge/ciao");
  // The library has each stack of this process looked up in source maps, which takes a millisecond for every broken packet on the network.
  Reflect.deleteProperty(Error, "prepareStackTrace");
  const isOne = isIP(host) !== 0 && host !== "0.0.0.0" && host !== "::";
  const found = isOne ? [host] : interfaces();
  const responder = getResponder(found.length === 0 ? {} : { interface: found });
  let unfollow = (): void => undefined;
  const named = findName(responder, announcing).then(
    (hostname) =>
      (unfollow = hostname === undefined ? unfollow : showQueues(responder, hostname, announcing)),
    (error: unknown) => void announcing.log.warn("not announced on this network", { error }),
  );
  return async () => {
    unfollow();
    await responder.shutdown();
    await named;
  };
}

/** Lists of printers show what the box has, and no more. A queue that another box shows under its name gets a number. */
function showQueues(responder: Responder, hostname: string, { queues, log }: AnnouncementParts): () => void {
  const shown = new Map<string, { readonly service: CiaoService; txt: string }>();
  const show = (): void => {
    const now = new Map(queues.list().map((queue) => [queue.mark, queue]));
    for (const [mark, { service }] of shown) {
      if (now.has(mark)) continue;
      shown.delete(mark);
      void service.destroy();
    }
    for (const [mark, { name, type, port, txt }] of now) {
      const said = JSON.stringify(txt);
      const known = shown.get(mark);
      if (known?.txt === said) continue;
      if (known) {
        known.txt = said;
        known.service.updateTxt(txt);
        continue;
      }
      // The library holds a host name for one service: each has its own.
      const service = responder.createService({
        name,
        type,
        subtypes: [...subtypes],
        port,
        txt,
        hostname: `${hostname}-${mark}`,
      });
      shown.set(mark, { service, txt: said });
      service
        .advertise()
        .catch((error: unknown) =>
          log.warn("a queue is not announced on this network", { queue: name, error }),
        );
    }
  };
  show();
  return queues.follow(show);
}

/** Lists the interfaces by name: left to itself the library does not know a VLAN, which the system lists as eth0.10@eth0. */
const interfaces = (): string[] =>
  Object.entries(networkInterfaces()).flatMap(([name, all]) =>
    all?.some(({ internal }) => !internal) ? [name] : [],
  );

/** The host name it got; undefined: none. */
async function findName(
  responder: Responder,
  { local, endpoint, renamed, log }: AnnouncementParts,
): Promise<string | undefined> {
  const mark = local.replace(/^quoin-/, "").toUpperCase();
  for (let n = 1; n <= mostNames; n++) {
    const hostname = n === 1 ? local : `${local}-${n}`;
    const name = n === 1 ? `Quoin ${mark}` : `Quoin ${mark} (${n})`;
    const service = responder.createService({
      name,
      hostname,
      type: endpoint.scheme,
      port: endpoint.port,
      txt: { path },
    });
    if (await isFree(service)) {
      if (n > 1) renamed(hostname);
      log.info("announced", { host: `${hostname}.local`, service: name });
      return hostname;
    }
    await service.destroy();
  }
  log.warn("not announced on this network: every name is taken", { host: local });
  return undefined;
}

/** The library would go on with brackets in the name, which no certificate may hold. */
async function isFree(service: CiaoService): Promise<boolean> {
  let free = true;
  service.on("hostname-change", () => (free = false));
  service.on("name-change", () => (free = false));
  await service.advertise();
  return free;
}
