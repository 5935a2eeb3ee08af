// Asks on the given interfaces which printers are there (multicast DNS, RFC 6762).
import { createSocket, type RemoteInfo, type Socket } from "node:dgram";
import type { MulticastDNS, Options } from "multicast-dns";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { SearchedInterfaces } from "./interfaces.ts";
import { type AnnouncedPrinter, Announcements, browseQuestions } from "./records.ts";

/** RFC 6762 §5.2: again after a second, then ever later. Printers asleep answer the second question. */
const askedAtMs = [0, 500, 1_000, 1_000];
/** After the last question: an answer may be held back for 120 ms, a slow printer's comes later. */
const lastWaitMs = 700;

interface BrowseDeps {
  readonly clock: Clock;
  readonly log: Log;
}

/** Lists the printers that answer a question by multicast DNS. */
export async function browse(
  { clock, log }: BrowseDeps,
  interfaces: SearchedInterfaces,
): Promise<AnnouncedPrinter[]> {
  const heard = new Announcements();
  // One socket for each interface: a question sent without one leaves by the default route only.
  const lines = await Promise.all(
    interfaces().map(async ({ address }): Promise<MulticastDNS> => {
      const line = await openLine(createSocket({ type: "udp4", reuseAddr: true }), {
        interface: address,
        bind: "0.0.0.0",
      });
      const note = (error: unknown): void => log.debug("no multicast here", { address, error });
      line.on("error", note);
      line.on("warning", note);
      line.on("response", ({ answers = [], additionals = [] }, { address: from }) =>
        heard.add([...answers, ...additionals], from),
      );
      return line;
    }),
  );
  try {
    for (const wait of askedAtMs) {
      await clock.sleep(wait);
      const questions = [...browseQuestions, ...heard.missing()].slice(0, mostQuestions);
      for (const line of lines) line.query({ questions: [...questions] });
    }
    await clock.sleep(lastWaitMs);
  } finally {
    for (const line of lines) line.destroy();
  }
  return heard.printers();
}

/** A question takes some 60 bytes, and a packet 1 400. */
const mostQuestions = 20;

type PacketHandler = (packet: Buffer, from: RemoteInfo) => void;

/**
 * Speaks multicast DNS on one network, on a socket of its own. The library reserves room for as many records as a packet claims to hold, half
 * a megabyte for twelve bytes: such packets are dropped before it reads them.
 */
export async function openLine(socket: Socket, options: Options = {}): Promise<MulticastDNS> {
  const { default: multicast } = await import("multicast-dns");
  const line = multicast({ ...options, socket });
  const [hear] = socket.listeners("message") as [PacketHandler];
  socket.off("message", hear).on("message", (packet, from) => {
    if (holdsItsRecords(packet)) hear(packet, from);
  });
  return line;
}

/** RFC 1035 §4.1: the head with four counts; a question has at least 5 octets, a record 11. */
const headBytes = 12;
const leastBytes = 5;

function holdsItsRecords(packet: Buffer): boolean {
  if (packet.length < headBytes) return false;
  const records = [4, 6, 8, 10].reduce((sum, at) => sum + packet.readUInt16BE(at), 0);
  return records * leastBytes <= packet.length - headBytes;
}
