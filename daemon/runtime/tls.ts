// The key and certificate that every TLS listener of a box uses.
import type { SecureContext, Server } from "node:tls";

/** The TLS options for a listener. `follow` registers a server to receive renewed certificates. */
export interface Tls {
  /** The private key and certificate chain in PEM. */
  readonly key: string;
  readonly cert: string;
  readonly SNICallback?: (name: string, done: (error: null, context?: SecureContext) => void) => void;
  readonly follow?: (server: Pick<Server, "setSecureContext">) => void;
}
