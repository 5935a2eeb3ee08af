// Sends some of the fuzz inputs to the real IPP listener over sockets, in valid and broken HTTP framings.
import { connect } from "node:net";
import { statuses } from "#ipp-protocol/codes.ts";
import type { Clock } from "#runtime/clock.ts";
import { pdf } from "#test/daemon/ipp/ipp-client.ts";
import { Chance } from "./chance.ts";
import { generateInput, generateJob } from "./mutate.ts";

export interface SocketCounts {
  sent: number;
  /**
   * Number of inputs answered with IPP. The next fields count those answered only with HTTP, or closed
   * without a response.
   */
  ipp: number;
  http: number;
  closed: number;
  /** Number of server-error-internal-error responses, each of which is a bug. */
  internal: number;
  /** Indexes of the inputs that were neither answered nor closed in time. */
  readonly stuck: number[];
}

/** Longer than the 30 s after which a box drops a silent client. */
const stuckAfterMs = 45_000;
/**
 * Time that a client with a truncated body waits before hanging up. Waiting for the box's timeout each time
 * would take hours.
 */
const hangUpAfterMs = 500;

type Framing = "length" | "chunked" | "too-long" | "too-short" | "cut" | "head-broken";
const framings: readonly [Framing, ...Framing[]] = [
  "length",
  "length",
  "chunked",
  "too-long",
  "too-short",
  "cut",
  "head-broken",
];

/** Wraps an input in an HTTP request with a random framing. */
function wrapInHttp(
  whole: Uint8Array,
  chance: Chance,
): { readonly bytes: Uint8Array; readonly cut: boolean } {
  const framing = chance.pick(framings);
  const length =
    framing === "too-long"
      ? whole.length + 1 + chance.below(100_000)
      : framing === "too-short"
        ? chance.below(whole.length + 1)
        : whole.length;
  const sizing = framing === "chunked" ? "Transfer-Encoding: chunked" : `Content-Length: ${length}`;
  const head = Buffer.from(
    `POST /ipp/print HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/ipp\r\nConnection: close\r\n${sizing}\r\n\r\n`,
  );
  if (framing === "head-broken") head[chance.below(head.length)] = chance.below(256);
  const chunk = Buffer.concat([
    Buffer.from(`${whole.length.toString(16)}\r\n`),
    whole,
    Buffer.from("\r\n0\r\n\r\n"),
  ]);
  const bytes = Buffer.concat([head, framing === "chunked" && whole.length > 0 ? chunk : whole]);
  return framing === "cut"
    ? { bytes: bytes.subarray(0, chance.below(bytes.length)), cut: true }
    : { bytes, cut: false };
}

/**
 * Returns a request body. About half the time it is a print request that the box is likely to accept.
 * Otherwise it is an arbitrary IPP message followed by a document.
 */
function bodyOf(seed: number, index: number, chance: Chance): Uint8Array {
  if (chance.once(2)) {
    const { request, document } = generateJob(seed, index);
    return Buffer.concat([request, document]);
  }
  const document = chance.once(3)
    ? pdf
    : chance.once(3)
      ? chance.bytes(chance.below(3000))
      : new Uint8Array(0);
  return Buffer.concat([generateInput(seed, index), document]);
}

/** Sends one input and returns everything received until the connection closes. */
function send(port: number, seed: number, index: number, clock: Clock): Promise<string | undefined> {
  const chance = new Chance(seed ^ 0x5eed, index);
  const { bytes, cut } = wrapInHttp(bodyOf(seed, index, chance), chance);
  return new Promise((resolve) => {
    const socket = connect(port, "127.0.0.1");
    let response = "";
    const giveUp = clock.after(stuckAfterMs, () => {
      resolve(undefined);
      socket.destroy();
    });
    socket.on("error", () => undefined);
    socket.on("data", (chunk) => (response += chunk.toString("latin1")));
    socket.on("connect", () => {
      socket.write(bytes);
      if (cut) socket.destroy();
    });
    const hangUp = clock.after(hangUpAfterMs, () => socket.end());
    socket.on("close", () => {
      giveUp();
      hangUp();
      resolve(response);
    });
  });
}

function countResponse(counts: SocketCounts, index: number, response: string | undefined): void {
  counts.sent++;
  if (response === undefined) counts.stuck.push(index);
  else if (response === "") counts.closed++;
  else if (!response.startsWith("HTTP/1.1 200")) counts.http++;
  else {
    counts.ipp++;
    const body = response.indexOf("\r\n\r\n") + 4;
    if (((response.charCodeAt(body + 2) << 8) | response.charCodeAt(body + 3)) === statuses.internalError)
      counts.internal++;
  }
}

/** Number of concurrent connections, kept below the listener's limit per address. */
const concurrency = 48;

export async function runSockets(
  port: number,
  seed: number,
  indexes: readonly number[],
  clock: Clock,
): Promise<SocketCounts> {
  const counts: SocketCounts = { sent: 0, ipp: 0, http: 0, closed: 0, internal: 0, stuck: [] };
  const waiting = indexes.values();
  const worker = async (): Promise<void> => {
    for (const index of waiting) countResponse(counts, index, await send(port, seed, index, clock));
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
  return counts;
}
