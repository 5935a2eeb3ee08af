// Finds printers on the given interfaces by multicast DNS (RFC 6762).
import { createSocket, type RemoteInfo, type Socket } from "node:dgram";
import type { MulticastDNS, Options } from "multicast-dns";
import { sumBy } from "../../../domain/sum.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { SearchedInterfaces } from "./interfaces.ts";
import { type AnnouncedPrinter, Announcements, browseQuestions } from "./records.ts";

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
  { clock, log }: BrowseDeps,
  interfaces: SearchedInterfaces,
): Promise<AnnouncedPrinter[]> {
  const announcements = new Announcements();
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
        announcements.add([...answers, ...additionals], from),
      );
      return mdns;
    }),
  );
  try {
    for (const wait of queryDelaysMs) {
      await clock.sleep(wait);
      const questions = [...browseQuestions, ...announcements.missing()].slice(0, maxQuestions);
      for (const mdns of sockets) mdns.query({ questions: [...questions] });
    }
    await clock.sleep(lastWaitMs);
  } finally {
    for (const mdns of sockets) mdns.destroy();
  }
  return announcements.printers();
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
