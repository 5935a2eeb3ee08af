// Opens a connection to an IPP printer, with TLS if it is asked for, and checks the printer's certificate.
import { constants } from "node:crypto";
import { type BlockList, connect as connectPlain, isIP, type Socket } from "node:net";
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from "node:tls";
import type { Clock } from "#runtime/clock.ts";
import { createUnreachableFault, Fault, printerFault } from "#runtime/faults.ts";

export interface ConnectOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /**
   * Decides whether to trust the printer's TLS certificate for `host:port`. Called before any byte of the
   * request is sent.
   */
  readonly accept: (authority: string, fingerprint: string) => Promise<boolean>;
  /**
   * Returns the addresses that must not be connected to on a given port. Without a guard, nothing is blocked.
   */
  readonly guard?: { at(port: number): BlockList };
}

export interface Target {
  /** Whether the URI's scheme is `ipps:`. */
  readonly secure: boolean;
  readonly host: string;
  readonly port: number;
  readonly path: string;
  /** `host:port` from the URI, used for the Host header and for certificate pinning. */
  readonly authority: string;
}

/**
 * Returns the `host:port` under which the printer's certificate is pinned; undefined if the URI is not a
 * valid ipp: or ipps: URI.
 */
export function authorityOf(uri: string): string | undefined {
  return /^ipps?:/i.test(uri) && URL.canParse(uri) ? parseTarget(uri).authority : undefined;
}

export function parseTarget(uri: string): Target {
  const parsed = URL.canParse(uri) ? new URL(uri) : undefined;
  if (
    parsed === undefined ||
    (parsed.protocol !== "ipp:" && parsed.protocol !== "ipps:") ||
    parsed.hostname === ""
  ) {
    throw printerFault("the printer's address is no ipp: or ipps: URI", "never", "printer-cannot");
  }
  // Both ipp: and ipps: default to port 631 (RFC 3510 §3, RFC 7472 §4.1).
  const port = parsed.port === "" ? 631 : Number(parsed.port);
  const host = parsed.hostname.replace(/^\[|\]$/g, "");
  return {
    secure: parsed.protocol === "ipps:",
    host,
    port,
    path: parsed.pathname || "/",
    authority: `${parsed.hostname}:${port}`,
  };
}

/** Thrown when the printer took the connection, and then ended it without an answer. */
export class LineDropped extends Fault {
  constructor(cause?: unknown) {
    super("printer-failed", "the printer closed the connection without an answer", {
      retry: "later",
      trouble: "printer-unreachable",
      cause,
    });
  }
}

/**
 * Covers DNS look-up, connect and TLS. A printer takes some seconds to wake from sleep, and its slow
 * processor 2–3 s for a handshake.
 */
const connectTimeoutMs = 10_000;

/** What OpenSSL no longer offers by default, and what printers from before 2015 may have nothing but. */
const oldTls: ConnectionOptions = {
  minVersion: "TLSv1",
  ciphers: "DEFAULT:@SECLEVEL=0",
  secureOptions: constants.SSL_OP_LEGACY_SERVER_CONNECT,
};

export type Encryption = "none" | "current" | "old";

/** Connects to the printer. With encryption, also completes TLS and checks the certificate. */
export async function connect(
  target: Target,
  encryption: Encryption,
  options: ConnectOptions,
): Promise<Socket> {
  const { host, port } = target;
  const plain = connectPlain({ host, port, blockList: options.guard?.at(port) });
  // Turn off Nagle's algorithm. The IPP attributes and the document are separate writes, and the second would
  // otherwise wait for the ACK of the first. With delayed ACKs that takes 40 ms.
  plain.setNoDelay(true);
  let socket = plain;
  try {
    await waitUntilConnected(plain, "connect", options);
    if (encryption === "none") return plain;
    socket = connectTls({
      socket: plain,
      ...(isIP(host) === 0 ? { servername: host } : {}),
      ...(encryption === "old" ? oldTls : {}),
      rejectUnauthorized: false,
    });
    await waitUntilConnected(socket, "secureConnect", options);
    const { fingerprint256 } = (socket as TLSSocket).getPeerCertificate();
    if (fingerprint256 && (await options.accept(target.authority, fingerprint256))) return socket;
    throw printerFault("the printer shows another certificate than before", "never", "certificate-changed");
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** Says whether a connection is encrypted with a version of TLS before 1.2. */
export const hasOldTls = (socket: Socket): boolean =>
  /^TLSv1(\.1)?$/.test((socket as Partial<TLSSocket>).getProtocol?.() ?? "");

function waitUntilConnected(
  socket: Socket,
  event: "connect" | "secureConnect",
  { clock, signal }: ConnectOptions,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const done = (error?: Fault): void => {
      stopTimer();
      signal.removeEventListener("abort", abort);
      if (error === undefined) resolve();
      else reject(error);
    };
    const abort = (): void => done(createUnreachableFault("the call was given up", signal.reason));
    const stopTimer = clock.after(connectTimeoutMs, () =>
      done(createUnreachableFault("the printer did not take the connection in time")),
    );
    const fail = (error?: Error): void =>
      done(
        event === "connect"
          ? createUnreachableFault("the printer cannot be reached", error)
          : describeFailedHandshake(error),
      );
    socket.once(event, () => done());
    // This listener is never removed, so that an error while no other listener is attached cannot crash the
    // process.
    socket.on("error", fail);
    socket.once("close", () => fail());
    signal.addEventListener("abort", abort, { once: true });
    if (signal.aborted) abort();
  });
}

const describeFailedHandshake = (error: NodeJS.ErrnoException | undefined): Fault =>
  /^(ERR_SSL|EPROTO)/.test(error?.code ?? "")
    ? printerFault("no encrypted connection can be made", "never", "printer-tls-failed", error)
    : new LineDropped(error);
