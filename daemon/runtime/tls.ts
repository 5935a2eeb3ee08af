// The key and certificate that every TLS listener of a box uses.
import type { SecureContext, Server } from "node:tls";

/** Certificate for a listener; `follow` passes on later ones. */
export interface Tls {
  /** PEM. */
  readonly key: string;
  readonly cert: string;
  readonly SNICallback?: (name: string, done: (error: null, context?: SecureContext) => void) => void;
  readonly follow?: (server: Pick<Server, "setSecureContext">) => void;
}
