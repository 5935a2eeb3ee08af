// Starts TLS at every listener of a box, with the certificate that suits the client. The client's first message is
// read before Node sees it, because Node can offer only one key for a named host.
import type { X509Certificate } from "node:crypto";
import type { Socket } from "node:net";
import { createSecureContext, type SecureContext, TLSSocket } from "node:tls";
import type { Clock } from "../clock.ts";
import { type ClientHello, parseClientHello } from "./client-hello.ts";

/** A private key and its certificate chain, in PEM. */
export interface TlsIdentity {
  readonly key: string;
  readonly chain: string;
}

/** The source of the listeners' certificates. */
export interface Tls {
  /** `ownAddress` is the address that the client connected to. An unchanged certificate is the same object. */
  choose(hello: ClientHello, ownAddress: string): Promise<TlsIdentity>;
  /** Notes that the computer at `address` printed by CUPS, which remembers the certificate of a host. */
  noteCupsJob?(address: string, host: string, shown: X509Certificate): void;
}

export interface HandshakeParts {
  readonly tls: Tls;
  readonly clock: Pick<Clock, "after">;
  readonly maxVersion?: keyof typeof contexts;
  /** The application protocols (ALPN). */
  readonly protocols?: string[];
}

/** A client has this long for its first message, and as long again for the rest of the handshake. */
const handshakeTimeoutMs = 20_000;

const contexts = {
  "TLSv1.2": new WeakMap<TlsIdentity, SecureContext>(),
  "TLSv1.3": new WeakMap<TlsIdentity, SecureContext>(),
};

/** Runs the handshake, and passes the encrypted socket to `serve`. If it fails, the connection is closed. */
export function acceptTls(socket: Socket, parts: HandshakeParts, serve: (secured: TLSSocket) => void): void {
  chooseContext(socket, parts, (secureContext) => {
    const secured = new TLSSocket(socket, { isServer: true, secureContext, ALPNProtocols: parts.protocols });
    const close = (): void => void secured.destroy();
    const cancelTimeout = parts.clock.after(handshakeTimeoutMs, close);
    // A socket that belongs to no TLS server gets the errors of TLS as "_tlsError".
    for (const event of ["error", "_tlsError", "end"]) secured.on(event, close);
    secured.once("close", cancelTimeout).once("secure", () => {
      cancelTimeout();
      secured.off("end", close).disableRenegotiation();
      serve(secured);
    });
  });
}

/**
 * Passes the context for a client to `start`, and leaves the socket paused with the client's first message unread.
 * Closes a connection that ends or stays silent before that.
 */
export function chooseContext(
  socket: Socket,
  { tls, clock, maxVersion = "TLSv1.3" }: HandshakeParts,
  start: (context: SecureContext) => void,
): void {
  const close = (): void => void socket.destroy();
  const cancelTimeout = clock.after(handshakeTimeoutMs, close);
  const answer = async (hello: ClientHello): Promise<void> => {
    const identity = await tls.choose(hello, (socket.localAddress ?? "").replace(/^::ffff:/, ""));
    const { key, chain: cert } = identity;
    const context =
      contexts[maxVersion].get(identity) ??
      createSecureContext({ key, cert, minVersion: "TLSv1.2", maxVersion, honorCipherOrder: true });
    contexts[maxVersion].set(identity, context);
    if (!socket.destroyed) start(context);
  };
  let received = Buffer.alloc(0);
  const receive = (chunk: Buffer): void => {
    received = Buffer.concat([received, chunk]);
    const hello = parseClientHello(received, maxVersion === "TLSv1.3");
    if (hello === "incomplete") return;
    cancelTimeout();
    socket.off("data", receive).pause().unshift(received);
    answer(hello).catch(close);
  };
  socket.on("error", close).once("end", close).once("close", cancelTimeout).on("data", receive).resume();
}
