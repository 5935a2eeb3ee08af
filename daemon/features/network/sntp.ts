// Queries a time server once to measure this clock's offset (SNTP, RFC 4330 §5; packet format in RFC 5905
// §7.3). It does not set the clock.
import { createSocket } from "node:dgram";
import type { Clock } from "#runtime/clock.ts";

/** Seconds from 1900, where NTP counts from, to 1970. */
const ntpEpochOffset = 2_208_988_800;
const packetBytes = 48;
/** systemd-timesyncd takes no time from before its own release, as a server with an empty battery gives. */
const earliestTime = 1_767_225_600_000; // the start of 2026

/** Builds a version 4 client request. The server echoes `sentAt`, which ties the response to this request. */
export function buildNtpRequest(sentAt: number): Buffer {
  const packet = Buffer.alloc(packetBytes);
  packet[0] = 0x23;
  writeTime(packet, 40, sentAt);
  return packet;
}

export type NtpAnswer =
  | {
      /** How far the time server's clock is ahead of this box's clock. */
      readonly offsetMs: number;
      /** The largest error that the server declares for its own time. */
      readonly rootDistanceMs: number;
    }
  | { readonly wrong: "no-answer-to-this" | "not-synchronised" | "refuses" | "old-protocol" };

/**
 * Reads a time server's answer to `request`: the offset of this clock, or the reason why the answer is of no
 * use. The reasons are those of systemd-timesyncd (`manager_receive_response`).
 */
export function parseNtpResponse(
  packet: Uint8Array,
  request: Uint8Array,
  sentAt: number,
  receivedAt: number,
): NtpAnswer {
  const response = Buffer.from(packet);
  if (
    response.length < packetBytes ||
    ((response[0] ?? 0) & 7) !== 4 ||
    !response.subarray(24, 32).equals(Buffer.from(request).subarray(40, 48))
  )
    return { wrong: "no-answer-to-this" };
  const [flags = 0, stratum = 0] = response;
  const hasNoTime = flags >> 6 === 3;
  // Stratum 0 is a "kiss-o'-death" packet (RFC 4330 §8), but chrony also sends it while it has no time.
  const isDenial = ["DENY", "RSTR", "RATE"].includes(response.toString("latin1", 12, 16));
  if (stratum === 0 && (isDenial || !hasNoTime)) return { wrong: "refuses" };
  const serverReceivedAt = readTime(response, 32);
  const serverSentAt = readTime(response, 40);
  if (hasNoTime || stratum > 15 || Math.min(serverReceivedAt, serverSentAt) < earliestTime)
    return { wrong: "not-synchronised" };
  if (![3, 4].includes((flags >> 3) & 7)) return { wrong: "old-protocol" };
  const [rootDelay, rootDispersion] = [response.readUInt32BE(4), response.readUInt32BE(8)];
  return {
    offsetMs: Math.round((serverReceivedAt - sentAt + (serverSentAt - receivedAt)) / 2),
    rootDistanceMs: ((rootDelay / 2 + rootDispersion) / 2 ** 16) * 1000,
  };
}

/** Writes a time, given in milliseconds since 1970, as an NTP timestamp at byte `at`. */
export function writeTime(packet: Buffer, at: number, ms: number): void {
  const seconds = Math.floor(ms / 1000);
  packet.writeUInt32BE((seconds + ntpEpochOffset) % 2 ** 32, at);
  packet.writeUInt32BE(Math.floor(((ms - seconds * 1000) / 1000) * 2 ** 32), at + 4);
}

/** Reads an NTP timestamp. Its seconds wrap around on 7 February 2036 (RFC 5905 §6). */
function readTime(packet: Buffer, at: number): number {
  const seconds = packet.readUInt32BE(at);
  // Zero stands for an unknown time.
  const era = seconds > 0 && seconds < 2 ** 31 ? 2 ** 32 : 0;
  return (seconds + era - ntpEpochOffset) * 1000 + (packet.readUInt32BE(at + 4) / 2 ** 32) * 1000;
}

/**
 * Queries a time server. Returns undefined on timeout; throws the system's error if the name does not
 * resolve.
 */
export function queryTimeServer(
  host: string,
  port: number,
  clock: Clock,
  limitMs: number,
): Promise<NtpAnswer | undefined> {
  return new Promise((resolve, reject) => {
    const socket = createSocket(host.includes(":") ? "udp6" : "udp4");
    const stop = clock.after(limitMs, () => end(() => resolve(undefined)));
    const end = (settle: () => void): void => {
      stop();
      socket.close();
      settle();
    };
    socket.once("error", (error) => end(() => reject(error)));
    socket.connect(port, host, (error?: Error) => {
      if (error) return end(() => reject(error));
      const sentAt = clock.now();
      const request = buildNtpRequest(sentAt);
      socket.on("message", (packet) => {
        const response = parseNtpResponse(packet, request, sentAt, clock.now());
        if (!("wrong" in response) || response.wrong !== "no-answer-to-this") end(() => resolve(response));
      });
      socket.send(request);
    });
  });
}
