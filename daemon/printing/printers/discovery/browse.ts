// Finds printers and resolves names on the given interfaces by multicast DNS (RFC 6762).
import { createSocket, type RemoteInfo, type Socket } from "node:dgram";
import type { MulticastDNS, Options } from "multicast-dns";
import { sumBy } from "#domain/sum.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { SearchedInterfaces } from "./interfaces.ts";
import {
  type AnnouncedPrinter,
  Announcements,
  browseQuestions,
  type DnsRecord,
  type Question,
} from "./records.ts";

/**
 * The delay before each query, growing as RFC 6762 §5.2 requires. Sleeping printers respond only to the
 * second query.
 */
const queryDelaysMs = [0, 500, 1_000, 1_000];
/**
 * How long to wait after the last query. A responder may delay by 120 ms, and a slow printer takes longer.
 */
const lastWaitMs = 700;

interface BrowseDeps {
  readonly clock: Clock;
  readonly log: Log;
}

/** Lists the printers that respond to multicast DNS queries. */
export async function browsePrinters(
  deps: BrowseDeps,
  interfaces: SearchedInterfaces,
): Promise<AnnouncedPrinter[]> {
  const announcements = new Announcements();
  await askByMulticast(deps, interfaces, {
    delaysMs: queryDelaysMs,
    questions: () => [...browseQuestions, ...announcements.missing()].slice(0, maxQuestions),
    receive: (records, from) => announcements.add(records, from),
  });
  return announcements.printers();
}

/** Any machine can answer for any name. */
const maxAnswersPerName = 8;

/** Resolves ".local" names, in lower case, to IPv4 addresses. */
export async function resolveLocalNames(
  deps: BrowseDeps,
  interfaces: SearchedInterfaces,
  names: readonly string[],
): Promise<{ name: string; host: string }[]> {
  const found = new Map(names.map((name) => [name, new Set<string>()]));
  await askByMulticast(deps, interfaces, {
    delaysMs: [0],
    questions: () => names.slice(0, maxQuestions).map((name) => ({ name, type: "A" })),
    receive(records) {
      for (const { name, type, data } of records) {
        const hosts = found.get(name.toLowerCase());
        if (type === "A" && hosts && hosts.size < maxAnswersPerName) hosts.add(String(data));
      }
    },
  });
  return [...found].flatMap(([name, hosts]) => Array.from(hosts, (host) => ({ name, host })));
}

interface Inquiry {
  /** The delay before each query. */
  readonly delaysMs: readonly number[];
  questions(): Question[];
  receive(records: readonly DnsRecord[], from: string): void;
}

async function askByMulticast(
  { clock, log }: BrowseDeps,
  interfaces: SearchedInterfaces,
  inquiry: Inquiry,
): Promise<void> {
  // Use one socket per interface, because otherwise queries leave only by the default route.
  const sockets = await Promise.all(
    interfaces().map(async ({ address }): Promise<MulticastDNS> => {
      const mdns = await openMulticastDns(createSocket({ type: "udp4", reuseAddr: true }), {
        interface: address,
        bind: "0.0.0.0",
      });
      const logError = (error: unknown): void => log.debug("no multicast here", { address, error });
      mdns.on("error", logError);
      mdns.on("warning", logError);
      mdns.on("response", ({ answers = [], additionals = [] }, { address: from }) =>
        inquiry.receive([...answers, ...additionals], from),
      );
      return mdns;
    }),
  );
  try {
    for (const wait of inquiry.delaysMs) {
      await clock.sleep(wait);
      const questions = inquiry.questions();
      for (const mdns of sockets) mdns.query({ questions: [...questions] });
    }
    await clock.sleep(lastWaitMs);
  } finally {
    for (const mdns of sockets) mdns.destroy();
  }
}

/** The most DNS questions in one query. A question takes about 60 bytes, and a packet holds 1 400 bytes. */
const maxQuestions = 20;

type PacketHandler = (packet: Buffer, from: RemoteInfo) => void;

/**
 * Runs multicast DNS on the given socket. A packet whose header claims more DNS records than it can hold is
 * dropped before the library sees it. The library allocates memory for the claimed number: half a megabyte
 * for a 12-byte packet.
 */
export async function openMulticastDns(socket: Socket, options: Options = {}): Promise<MulticastDNS> {
  const { default: multicast } = await import("multicast-dns");
  const mdns = multicast({ ...options, socket });
  const [libraryListener] = socket.listeners("message") as [PacketHandler];
  socket.off("message", libraryListener).on("message", (packet, from) => {
    if (hasPlausibleCounts(packet)) libraryListener(packet, from);
  });
  return mdns;
}

/**
 * The size of the DNS header, and the minimum size of an entry: 5 bytes for a question, 11 for a record (RFC
 * 1035 §4.1).
 */
const maxHeaderBytes = 12;
const minEntryBytes = 5;

function hasPlausibleCounts(packet: Buffer): boolean {
  if (packet.length < maxHeaderBytes) return false;
  const records = sumBy([4, 6, 8, 10], (at) => packet.readUInt16BE(at));
  return records * minEntryBytes <= packet.length - maxHeaderBytes;
}
