// Queries a time server once to measure this clock's offset (SNTP, RFC 4330 §5; packet format in RFC 5905
// §7.3). It does not set the clock.
import { createSocket } from "node:dgram";
import type { Clock } from "../../runtime/clock.ts";

/** Seconds from 1900, where NTP counts from, to 1970. */
const ntpEpochOffset = 2_208_988_800;
const packetBytes = 48;

/** Builds a version 4 client request. The server echoes `sentAt`, which ties the response to this request. */
export function buildNtpRequest(sentAt: number): Buffer {
  const packet = Buffer.alloc(packetBytes);
  packet[0] = 0x23;
  writeTime(packet, 40, sentAt);
  return packet;
}

export type NtpAnswer =
  /** How many ms the time server's clock is ahead of this box's clock. */
  | { readonly offsetMs: number; readonly stratum: number }
  | { readonly wrong: "no-answer-to-this" | "not-synchronised" | "refuses" };

/**
 * Reads a time server's answer to `request`: the offset of this clock, or the reason why the answer is of no
 * use.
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
  const stratum = response[1] ?? 0;
  // Stratum 0 is a "kiss-o'-death" packet (RFC 4330 §8): the server refuses service.
  if (stratum === 0) return { wrong: "refuses" };
  if (stratum > 15 || (response[0] ?? 0) >> 6 === 3) return { wrong: "not-synchronised" };
  const serverReceivedAt = readTime(response, 32);
  const serverSentAt = readTime(response, 40);
  return { offsetMs: Math.round((serverReceivedAt - sentAt + (serverSentAt - receivedAt)) / 2), stratum };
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
  const era = seconds < 2 ** 31 ? 2 ** 32 : 0;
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
