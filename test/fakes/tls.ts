// Sources of certificates and servers for tests of TLS.
import type { Server } from "node:tls";
import { systemClock } from "#runtime/clock.ts";
import { acceptTls, type Tls } from "#runtime/network/tls.ts";

/** Gives every client the same certificate. */
export function fixedTls({ key, cert }: { readonly key: string; readonly cert: string }): Tls {
  const identity = { key, chain: cert };
  return { choose: async () => identity };
}

/** Makes one of Node's servers take its certificates from `tls`. */
export function serveWith(server: Server, tls: Tls): void {
  server
    .removeAllListeners("connection")
    .on("connection", (socket) =>
      acceptTls(socket, { tls, clock: systemClock }, (secured) => server.emit("secureConnection", secured)),
    );
}
